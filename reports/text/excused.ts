/**
 * Prints the runs that violate a property which is not required, because the draft or an option has dropped an assumption. Such a run is shown
 * as a note, and fails nothing. `explain` finds its harm and its key steps.
 */
import type { Check, Evidence } from '../check.ts';
import type { TextColours } from '../colours.ts';
import { explain } from '../explanation/index.ts';
import { noteLines } from './failure.ts';

const TITLES: ReadonlyMap<string, string> = new Map([
  ['T1', 'Theorem 1 (safety)'],
  ['T2', 'Theorem 2 (closure)'],
]);

/** The most runs that are shown without --verbose. */
const MAX_RUNS = 3;

/** The worst harm comes first. `excuseOf`: why a property is not required, if that is known. */
export function unrequiredViolationLines(
  checks: readonly Check[],
  excuseOf: (property: string) => string | null | undefined,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const worstFirst = checks
    .filter(({ required, verdict }) => !required && verdict === 'violated')
    .flatMap(({ shows }) => shows.slice(0, 1))
    .toSorted((a, b) => explain(a).rank - explain(b).rank);
  const headline = ({ label }: Evidence): string =>
    `${TITLES.get(label) ?? label} fails in this run, but is ${excuseOf(label) ?? 'not claimed by this draft'}`;
  const shown = isVerbose ? worstFirst : worstFirst.slice(0, MAX_RUNS);
  const hidden = worstFirst.slice(shown.length).map(({ label }) => label);
  return [
    ...shown.flatMap((evidence) => [...noteLines(headline(evidence), explain(evidence), colours, isVerbose), '']),
    ...(hidden.length === 0 ? [] : [`         --verbose also shows the runs of ${hidden.join(', ')}`, '']),
  ];
}
