/**
 * Prints the result of `finality check`, which checks a recorded trace. With --verbose it adds the verdict on each property, or for several
 * composites how many of them got each verdict. The result lists only some composites, and has just the counts of the `others`.
 *
 * `unknownNames` are names in the trace that the checker does not know. One that `mayChangeVerdict` is a check of its own, and so gets no note here.
 */
import type { TraceResult } from '../../properties/results/trace-result.ts';
import type { PropertyVerdict } from '../../properties/results/verdict.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import { checksOf } from '../checks.ts';
import { colourOfVerdict, type TextColours, verdictText } from '../colours.ts';
import { type Cell, type Column, table } from '../table.ts';
import { propertyTable, unrequiredViolationNote } from './campaign.ts';
import { type LabelledFact, terminalReport } from './conclusion.ts';
import { indented } from './layout.ts';

const VERDICTS: readonly PropertyVerdict[] = ['held', 'violated', 'not exercised', 'not judged'];

export function traceText(result: TraceResult, colours: TextColours, isVerbose = false): string {
  const { file, lines, ignoredFields, composites, others, unknownNames = [] } = result;
  const all = composites.length + others.composites;
  const ignored = ignoredFields === 0 ? '' : `, ${countWithNoun(ignoredFields, 'unknown field')} ignored`;
  const only = all === 1 ? composites[0] : undefined;
  const name = only === undefined ? countWithNoun(all, 'composite') : `composite ${only.composite}`;
  const facts: readonly LabelledFact[] = [
    ['Trace', `${file}: ${countWithNoun(lines, 'line')}, ${name}${ignored}`],
    ...unknownNames.flatMap(({ line, says, mayChangeVerdict }): readonly LabelledFact[] =>
      mayChangeVerdict ? [] : [['Note', `line ${line}: ${says}`]],
    ),
    ...unrequiredViolationNote([...composites.flatMap(({ properties }) => properties), ...others.verdicts]),
  ];
  /** `terminalReport` prints this sentence beside the conclusion. */
  const caveat =
    others.composites === 0
      ? undefined
      : `all ${countWithNoun(all, 'composite')} were judged, and ${formatNumber(others.composites)} of them are counted together`;
  const details = () => [
    colours.bold(only === undefined ? 'Properties, and how many composites got which verdict' : 'Properties'),
    ...indented(only === undefined ? countTable(result, colours) : propertyTable(only.properties, colours)),
  ];
  return terminalReport(
    { checks: checksOf({ kind: 'trace', result }), facts, details: isVerbose ? details() : [], verdictCaveat: caveat },
    colours,
    isVerbose,
  );
}

function countTable({ composites, others }: TraceResult, colours: TextColours): readonly string[] {
  const counts = new Map<string, Map<PropertyVerdict, number>>();
  const single = composites.flatMap((each) => each.properties).map((each) => ({ ...each, composites: 1 }));
  for (const { property, required, verdict, composites: count } of [...single, ...others.verdicts]) {
    const row = `${property}${required ? '' : ' (not required)'}`;
    const verdicts = counts.get(row) ?? new Map<PropertyVerdict, number>();
    verdicts.set(verdict, (verdicts.get(verdict) ?? 0) + count);
    counts.set(row, verdicts);
  }
  const columns: readonly Column[] = [
    { title: 'property' },
    ...VERDICTS.map((each) => ({ title: verdictText(each), align: 'right' }) as const),
  ];
  const rows = [...counts].map(([row, verdicts]): readonly Cell[] => [
    row,
    ...VERDICTS.map((verdict): Cell => {
      const count = verdicts.get(verdict) ?? 0;
      return count === 0 ? '' : { text: formatNumber(count), brush: colourOfVerdict(verdict, colours) };
    }),
  ]);
  return table(columns, rows, colours);
}
