/**
 * Prints the result of `finality mutate --simulate`. A mutation is a bug that is planted in the model. The registry,
 * which is our catalogue of mutations, says which checks must catch each one, and in how many steps. The table has a
 * row for each such expectation (a `kill`), and shows what the simulator found beside what the registry expects.
 */
import type { KillResult, MutationRowResult, MutationTableResult } from '../../properties/results/result.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../characters.ts';
import { checksOf } from '../checks.ts';
import type { TextColours } from '../colours.ts';
import { expectedCatchVerdict } from '../reasons.ts';
import { type Cell, type Column, table } from '../table.ts';
import { verdictCell } from './campaign.ts';
import { conclusionLines } from './conclusion.ts';
import { indented } from './layout.ts';

const COLUMNS: readonly Column[] = [
  { title: 'mutation' },
  { title: 'rule changed' },
  { title: 'judged by' },
  { title: 'must be caught by' },
  { title: 'outcome' },
  { title: 'verdict' },
  /** The length of the shortest failing schedule that was found, and the length that the registry expects. */
  { title: 'steps', align: 'right' },
  { title: 'registry', align: 'right' },
  /** The number of the first simulated run in which the check failed. */
  { title: 'first run', align: 'right' },
];

/** A check may miss a mutation that the registry expects it to catch, if `acceptedDifference` explains why. */
const isExcusedMiss = ({ outcome, acceptedDifference }: KillResult): boolean =>
  outcome !== 'killed' && acceptedDifference !== null;

export function mutationTableText(result: MutationTableResult, colours: TextColours): string {
  const { composite, seed, scenarios, limit, rows } = result;
  const excuses = rows.flatMap(({ mutation, kills }) =>
    kills.filter(isExcusedMiss).map((kill) => sanitizedLine(`${mutation}, ${kill.by}: ${kill.acceptedDifference}`)),
  );
  const lines = [
    `${colours.bold('Mutations')} ${colours.dim('(a caught one counts as passed, a surviving one as violated)')}`,
    ...indented([
      sanitizedLine(
        `${composite}, seed ${seed}, at most ${countWithNoun(limit, 'run')} each over ${scenarios.join(', ')}`,
      ),
    ]),
    ...indented(
      table(
        COLUMNS,
        rows.flatMap((row) => row.kills.map((kill, index) => cells(row, kill, index, colours))),
        colours,
      ),
    ),
    ...(excuses.length === 0 ? [] : ['', colours.bold('Accepted differences'), ...indented(excuses)]),
    '',
    ...conclusionLines(checksOf({ kind: 'mutations', result }), colours),
  ];
  return lines.join('\n');
}

function cells(row: MutationRowResult, kill: KillResult, index: number, colours: TextColours): readonly Cell[] {
  const number = (value: number | null): string => (value === null ? '' : formatNumber(value));
  return [
    index === 0 ? row.mutation : '',
    index === 0 ? row.title : '',
    index === 0 ? row.judgedBy : '',
    kill.by,
    kill.outcome,
    isExcusedMiss(kill) ? 'accepted' : verdictCell(expectedCatchVerdict(kill, row).verdict, colours),
    number(kill.steps),
    number(kill.registrySteps),
    number(kill.run),
  ];
}
