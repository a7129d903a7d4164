/**
 * Tracks how far a run of a suite has come: what the user has asked for, and the results so far. Both a live run (`suite.ts`) and a merge of shards
 * (`merge-shards.ts`) fill a `SuiteProgress`, from which `suite-result.ts` builds the result.
 */
import type { CaseResult, ConformanceLevel } from '../../../properties/results/result.ts';
import { asksForShortRun } from '../../../properties/results/short-run.ts';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import { PowerCoverage } from '../power/coverage.ts';
import type { CaseRow, Role } from '../role.ts';
import { caseKey, readCaseRecord } from './case-record.ts';
import { RunState } from './run-state.ts';
import type { ScheduleSearchResult } from './search-record.ts';
import { candidateCasesOf, type Selection, staysInRun } from './selection.ts';
import type { TargetFacts } from './target-facts.ts';

/** What the user asks of a suite, on one machine or on several. */
export interface SuiteRequest extends Selection {
  /** The weakest keyword whose clauses count: MUST, SHOULD or MAY. */
  readonly level: ConformanceLevel;
  /** The command that looks at the real system behind the target. */
  readonly probe?: string;
}

export interface SuiteProgress {
  readonly request: SuiteRequest;
  readonly state: RunState;
  readonly results: Map<CaseRow, CaseResult>;
  /** What the power cuts have tested. It exists only under `--power-loss`. */
  readonly powerCoverage: PowerCoverage | undefined;
  /** Why the first case has made all further cases pointless, or null if it has not. */
  skipReason: string | null;
  /** It is set once the search of generated schedules has ended. */
  search?: ScheduleSearchResult | undefined;
}

export const initialProgress = (role: Role, request: SuiteRequest): SuiteProgress => ({
  request,
  state: new RunState(role),
  results: new Map(),
  powerCoverage: request.cutsPower === true ? new PowerCoverage() : undefined,
  skipReason: null,
});

/**
 * Returns the cases that belong to the run. That depends on what is known about the target, so the answer is final only after the first
 * case. A short run keeps every case that it has run, whatever a later case has found out.
 */
export function casesOfRun({ request, state, results }: SuiteProgress): readonly CaseRow[] {
  const isShortRun = asksForShortRun(request.only);
  return candidateCasesOf(state.role, request).filter(
    (each) => staysInRun(state.role, request, each, state.facts.learnt) || (isShortRun && results.has(each)),
  );
}

/** Further cases are pointless if the first one has said so, or if the target has not even started in it. */
export function skipReasonAfter(first: CaseResult | undefined, { identity, fatalReason }: TargetFacts): string | null {
  if (fatalReason !== null) return fatalReason;
  const hasFailedToStart =
    identity === null && first?.verdict.verdict === 'could not run' && first.verdict.fault !== 'limit';
  return hasFailedToStart ? 'it never started' : null;
}

/** The journal has an entry for what the power cuts have covered in each case, and one for the search of each shard. */
export const powerKeyOfCase = (id: string): string => `power cuts in ${id}`;
export const powerKeyOfSearch = (shard: number): string => powerKeyOfCase(`search ${shard}`);

/** Takes the result of a case from the journal, and adds what that case has found out. Returns undefined if the journal lacks the case. */
export function restoreCase(progress: SuiteProgress, { id }: CaseRow, journal?: WorkJournal): CaseResult | undefined {
  const recorded = readCaseRecord(progress.state.role, id, journal?.recalled(caseKey(id)));
  if (recorded === undefined) return undefined;
  progress.state.addFacts(recorded.facts);
  progress.powerCoverage?.restoreTotals(journal?.recalled(powerKeyOfCase(id)));
  return recorded.result;
}
