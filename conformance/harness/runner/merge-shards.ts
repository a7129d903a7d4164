/** Builds the result of a run that was split into shards, from the journals of all shards. Nothing is run here. */
import type { ConformanceResult } from '../../../properties/results/result.ts';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import type { CaseRow, Role } from '../role.ts';
import { skippedCaseResult } from './case-result.ts';
import { mergeLegacySearch } from './migrations/search-shards.ts';
import { searchPlanIn, type TestPlan } from './plan.ts';
import { type MissingFromShards, mergeSearch, type ScheduleSearchResult } from './search-record.ts';
import { candidateCasesOf } from './selection.ts';
import {
  casesOfRun,
  initialProgress,
  powerKeyOfSearch,
  restoreCase,
  type SuiteProgress,
  type SuiteRequest,
  skipReasonAfter,
} from './suite-progress.ts';
import { buildSuiteResult } from './suite-result.ts';

/** `journal` has the entries of all shards. There is no result if a case or a part of the search is in none of them. */
export function resultOfShards(
  role: Role,
  plan: TestPlan,
  journal: WorkJournal,
): { readonly result: ConformanceResult } | MissingFromShards {
  const progress = initialProgress(role, requestIn(plan));
  restorePowerCoverageOfSearches(progress, journal);
  restoreCases(progress, journal);
  const missingCases = casesOfRun(progress).filter((each) => !progress.results.has(each));
  if (missingCases.length > 0) return { missing: `the cases ${missingCases.map(({ id }) => id).join(', ')}` };

  const search = restoreSearch(role, plan, journal);
  if (search !== undefined && 'missing' in search) return search;
  return { result: buildSuiteResult(plan.target, { ...progress, search }) };
}

const requestIn = ({ level, only, probe, powerLoss }: TestPlan): SuiteRequest => ({
  level,
  ...(only === null ? {} : { only }),
  ...(probe === null ? {} : { probe }),
  cutsPower: powerLoss === true,
});

/** The shards are numbered from 1, and the first number without an entry ends the list. */
function restorePowerCoverageOfSearches({ powerCoverage }: SuiteProgress, journal: WorkJournal): void {
  for (let shard = 1; ; shard++) {
    const wasRestored = powerCoverage?.restoreTotals(journal.recalled(powerKeyOfSearch(shard))) === true;
    if (!wasRestored) return;
  }
}

/** As in a run, the first case comes first, because it decides which other cases belong to the run, and whether they are skipped. */
function restoreCases(progress: SuiteProgress, journal: WorkJournal): void {
  const { state, request, results } = progress;
  const restore = (testCase: CaseRow): void => {
    const result = restoreCase(progress, testCase, journal);
    if (result !== undefined) results.set(testCase, result);
  };
  const [first] = candidateCasesOf(state.role, request);
  if (first === undefined) return;
  restore(first);
  const skipReason = skipReasonAfter(results.get(first), state.facts);
  for (const testCase of casesOfRun(progress).filter((each) => each !== first)) {
    if (skipReason === null) restore(testCase);
    else results.set(testCase, skippedCaseResult(testCase, skipReason));
  }
}

/** Returns undefined if the plan has no search. */
function restoreSearch(
  role: Role,
  plan: TestPlan,
  journal: WorkJournal,
): ScheduleSearchResult | MissingFromShards | undefined {
  const search = searchPlanIn(plan);
  if (search === undefined) return undefined;
  // Every later release stores the depth of its search.
  const isOfFirstRelease = plan.depth === undefined;
  const legacyFormat = isOfFirstRelease ? role.generator?.version1 : undefined;
  return legacyFormat === undefined
    ? mergeSearch(search, journal)
    : mergeLegacySearch(role, legacyFormat, search, journal);
}
