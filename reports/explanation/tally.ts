/** Counts the checks of a run in the same way for every format: failed, passed, skipped, not judged, errors. */
import { countWithNoun, formatNumber } from '../characters.ts';
import type { Check } from '../check.ts';

export const OUTCOMES = ['failed', 'passed', 'skipped', 'not judged', 'error'] as const;
export type CheckOutcome = (typeof OUTCOMES)[number];

/**
 * A check is `skipped` if it does not apply or is not required, and an `error` if it could not run. `not judged` includes a check that was not
 * exercised.
 */
export function outcomeOf({ required, verdict, errorOf }: Check): CheckOutcome {
  if (verdict === 'held') return 'passed';
  if (!required) return 'skipped';
  if (verdict === 'violated') return 'failed';
  return errorOf === undefined ? 'not judged' : 'error';
}

const badnessOf = ({ required, verdict }: Check): number =>
  !required || verdict === 'held' ? 0 : verdict === 'violated' ? 2 : 1;

/**
 * Returns the checks that a report counts. The check of a clause only sums up cases, so it is left out if it passes, or if a check that is no
 * clause is equally bad. So one bug is not counted twice, and no failure is hidden.
 */
export function withoutSummaryClauses(checks: readonly Check[]): readonly Check[] {
  const shown = new Set([0]);
  for (const check of checks) if (check.suite !== 'clauses') shown.add(badnessOf(check));
  return checks.filter((check) => check.suite !== 'clauses' || !shown.has(badnessOf(check)));
}

/** The clauses that the count leaves out. */
export function summaryClauseChecks(checks: readonly Check[]): readonly Check[] {
  const counts = new Set(withoutSummaryClauses(checks));
  return checks.filter((check) => !counts.has(check));
}

export function tallyOf(checks: readonly Check[]): Readonly<Record<CheckOutcome, number>> {
  const tally = { failed: 0, passed: 0, skipped: 0, 'not judged': 0, error: 0 };
  for (const check of withoutSummaryClauses(checks)) tally[outcomeOf(check)]++;
  return tally;
}

/** `23 failed, 42 passed (65)`. */
export function tallyText(checks: readonly Check[]): string {
  const tally = tallyOf(checks);
  const parts = OUTCOMES.filter((each) => tally[each] > 0).map((each) =>
    each === 'error' ? countWithNoun(tally[each], each) : `${formatNumber(tally[each])} ${each}`,
  );
  return `${parts.join(', ') || 'nothing'} (${formatNumber(withoutSummaryClauses(checks).length)})`;
}
