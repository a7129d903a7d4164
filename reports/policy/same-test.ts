/**
 * Decides whether a later run repeats the test of a failed run. The gate counts a failure until such a repeat has run, even after the code has
 * changed (`earlier-failures.ts`).
 */
import type { RunRecord } from '../run/index.ts';
import { effortOf, weaknesses } from './effort.ts';
import { isOfSameSuite } from './policy.ts';

/** A smaller run, or a run of another service, may pass although the bug is still there. */
export function repeatsTest(failed: RunRecord, later: RunRecord): boolean {
  return isOfSameSuite(failed, later) && injectsAsMuch(failed, later) && hasFailedCases(failed, later);
}

/** The later run must inject as many faults into one schedule (its depth), and must leave out no further fault. */
function injectsAsMuch(failed: RunRecord, later: RunRecord): boolean {
  const { atLeast: { depth } = {}, without: omittedFaults } = effortOf(failed);
  const demanded = { atLeast: depth === undefined ? {} : { depth }, without: omittedFaults };
  const { atLeast, without } = effortOf(later);
  return weaknesses(demanded, { atLeast, without }).length === 0;
}

/** If the later run was limited to some cases (`only` in its plan), the failed cases must be among them. */
function hasFailedCases(failed: RunRecord, later: RunRecord): boolean {
  const { only: selectedCases } = Object(later.header.plan);
  if (!Array.isArray(selectedCases)) return true;
  const failedCases = failed.checks.filter(({ suite, verdict }) => suite === 'cases' && verdict === 'violated');
  return failedCases.every(({ name }) => later.checks.some((check) => check.name === name));
}
