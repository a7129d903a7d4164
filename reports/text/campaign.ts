/**
 * Prints the result of `finality sim`, a campaign of seeded runs: what was run, the verdict on every property, how
 * often each noteworthy situation (a witness) came up, and the failures.
 */

import { CUT_BY_WITHIN } from '../../properties/results/campaign-result.ts';
import type { CampaignResult, PropertyResult, WitnessCount } from '../../properties/results/result.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../characters.ts';
import { checksOf } from '../checks.ts';
import { colourOfVerdict, type TextColours, verdictText } from '../colours.ts';
import { remarksOf } from '../remarks.ts';
import { type Cell, type Column, table } from '../table.ts';
import { type LabelledFact, terminalReport } from './conclusion.ts';
import { unrequiredViolationLines } from './excused.ts';
import { indented } from './layout.ts';

export function campaignText(result: CampaignResult, colours: TextColours, isVerbose = false): string {
  const checks = checksOf({ kind: 'campaign', result });
  const excused = unrequiredViolationLines(checks, () => null, colours, isVerbose);
  const cutRuns = countOfCutRuns(result);
  const caveat = cutRuns === 0 ? undefined : `${countWithNoun(cutRuns, 'run was', 'runs were')} cut by within`;
  return terminalReport(
    {
      checks,
      facts: campaignFacts(result),
      remarks: remarksOf({ kind: 'campaign', result }),
      unrequiredViolations: excused,
      details: campaignLines(result, colours),
      verdictCaveat: caveat,
    },
    colours,
    isVerbose,
  );
}

/** A user's model may bound its states by a condition called `within`. A run is cut where it would leave that bound. */
const countOfCutRuns = ({ witnesses }: CampaignResult): number =>
  witnesses.find(({ id }) => id === CUT_BY_WITHIN)?.count ?? 0;

export function campaignLines(result: CampaignResult, colours: TextColours): readonly string[] {
  const { properties, witnesses, faults = [], minimum } = result;
  return [
    `${colours.bold('Properties')} ${colours.dim(`(passed: never violated, and exercised at least ${countWithNoun(Math.max(1, minimum), 'time')})`)}`,
    ...indented(propertyTable(properties, colours)),
    ...(witnesses.length === 0
      ? []
      : ['', colours.bold('What really happened'), ...indented(witnessTable(witnesses, colours))]),
    ...(faults.length === 0
      ? []
      : ['', colours.bold('Faults that occurred'), ...indented(faultTable(faults, colours))]),
  ];
}

export function campaignFacts(result: CampaignResult): readonly LabelledFact[] {
  const { draft, composite, scenarios, seed, runs, distinct, events, corpus } = result;
  const failing = corpus.filter(({ failure }) => failure !== null).length;
  const corpusText = `${countWithNoun(corpus.length, 'schedule')} that failed once, ${failing} of them again`;
  return [
    ['Subject', `${composite}, with the rules of ${draft}`],
    [
      'Runs',
      `${formatNumber(runs)} (${formatNumber(distinct)} distinct) of seed ${seed}, ${countWithNoun(events, 'event')}`,
    ],
    ...(corpus.length === 0 ? [] : [['Corpus', corpusText] as const]),
    ['Scenarios', scenarios.join(', ')],
    ...unrequiredViolationNote(result.properties),
  ];
}

/** The violation of a property that is not required is no failure, but the user must still see it. */
export function unrequiredViolationNote(
  properties: readonly Pick<PropertyResult, 'property' | 'required' | 'verdict'>[],
): LabelledFact[] {
  const ids = properties.flatMap((each) => (each.verdict === 'violated' && !each.required ? each.property : []));
  return ids.length === 0 ? [] : [['Note', `violated, but not required here: ${[...new Set(ids)].join(', ')}`]];
}

export function verdictCell(verdict: PropertyResult['verdict'], colours: TextColours): Cell {
  return { text: verdictText(verdict), brush: colourOfVerdict(verdict, colours) };
}

/**
 * A draft file may list the guarantees that it claims, and the properties of all other guarantees are then not run.
 * Such a property is not judged, although it has no run with a doubtful outcome (`unjudged`).
 */
const isNotClaimed = ({ required, verdict, unjudged }: PropertyResult): boolean =>
  !required && verdict === 'not judged' && unjudged === 0;

/** The columns for violations and doubtful cases appear only if there are any. */
export function propertyTable(properties: readonly PropertyResult[], colours: TextColours): readonly string[] {
  const violations = properties.some((each) => each.violations !== 0);
  const unjudged = properties.some((each) => each.unjudged !== 0);
  const columns: readonly Column[] = [
    { title: 'property' },
    { title: 'verdict' },
    { title: 'required' },
    { title: 'exercised', align: 'right' },
    ...(violations ? [{ title: 'violations', align: 'right' } as const] : []),
    ...(unjudged ? [{ title: 'unjudged', align: 'right' } as const] : []),
  ];
  const rows = properties.map((each): readonly Cell[] => [
    each.property,
    isNotClaimed(each) ? 'not claimed' : verdictCell(each.verdict, colours),
    each.required ? 'yes' : 'no',
    formatNumber(each.exercised),
    ...(violations ? [each.violations === 0 ? '' : formatNumber(each.violations)] : []),
    ...(unjudged ? [each.unjudged === 0 ? '' : formatNumber(each.unjudged)] : []),
  ]);
  return table(columns, rows, colours);
}

function faultTable(faults: NonNullable<CampaignResult['faults']>, colours: TextColours): readonly string[] {
  const columns: readonly Column[] = [{ title: 'fault' }, { title: 'required' }, { title: 'times', align: 'right' }];
  const rows = faults.map(({ name, required, count }): readonly Cell[] => [
    sanitizedLine(name),
    required ? 'yes' : 'no',
    count === 0 ? { text: 'never', brush: colours.yellow } : formatNumber(count),
  ]);
  return table(columns, rows, colours);
}

function witnessTable(witnesses: readonly WitnessCount[], colours: TextColours): readonly string[] {
  const columns: readonly Column[] = [{ title: 'witness' }, { title: 'times', align: 'right' }, { title: 'about' }];
  const rows = witnesses.map(({ id, about, count }): readonly Cell[] => [
    id,
    count === 0 ? { text: 'never', brush: colours.yellow } : formatNumber(count),
    about,
  ]);
  return table(columns, rows, colours);
}
