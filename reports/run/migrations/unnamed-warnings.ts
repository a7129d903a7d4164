/**
 * Reads the warnings of a record from before release 0.11.0. Such a record has no remarks, and its warnings have no ids, so each becomes a
 * remark with the id `unnamed`.
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { RunFact, RunRecord } from '../record.ts';

/** Whether this is a fact such as `warning 1`. Those facts have no id, and some of them are only notes. */
export const isWarningFact = ({ name }: RunFact): boolean => /^warning \d+$/.test(name);

/** An earlier release has stored a warning as a fact, as the evidence of a case that holds, or as both. */
export function warningsWithoutIds({ about, checks }: RunRecord): readonly Remark[] {
  const ofFacts = about.filter(isWarningFact).map(({ value }) => String(value));
  const heldCases = checks.filter(({ suite, verdict }) => suite === 'cases' && verdict === 'held');
  const ofCases = heldCases.flatMap(({ shows }) => shows.flatMap(({ seen }) => seen));
  return [...new Set([...ofFacts, ...ofCases])].map((text) => remark('unnamed', text));
}
