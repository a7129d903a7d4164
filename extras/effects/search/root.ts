/**
 * Makes the *root* of the search for `runner.ts`: the run without faults, whose calls are the points at which faults can be injected. If the file has actions,
 * each is run by itself, so that a schedule needs to run only one. Those runs are then joined into one root. A *gap* is how long the client waits before a
 * request (`gap-search.ts`); a request with the gap `running` is sent only during another action. `pooled(items, jobs, work)` runs that many items at once,
 * and leaves out undefined results.
 */

import { undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { type MissedName, namesMissedInAllRuns } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import { mapInWorkerPool } from '../../../conformance/harness/search/pooled.ts';
import { hasResponses } from '../../../conformance/harness/stores/transactions.ts';
import { pointerOf } from '../../../model/input.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { concurrentRequestsFor, needsPreparation } from '../drivers/concurrent-requests.ts';
import type { ClientWaits } from '../history/gaps.ts';
import { parsePoint } from '../history/points.ts';
import { notSeenLine } from '../history/unseen.ts';
import {
  type RunOnce,
  runWithShortestClientWaits,
  testedActionsOf,
  violatesEffectWorks,
  withPointsOfLongerWaits,
} from './gap-search.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { callSequenceOf } from './tree/tree.ts';

interface RootOptions {
  readonly gaps?: ClientWaits;
  /** Only in a replay: the ids of the points of the saved failures. */
  readonly replayedPoints?: readonly string[] | undefined;
}

/** Returns the root, or a run without faults that has failed. The result is undefined if the search was ended first. */
export async function runRoot(
  spec: Spec,
  jobs: number,
  runOnce: RunOnce,
  options: RootOptions = {},
): Promise<RunSummary | undefined> {
  const { gaps = {} } = options;
  /** A file without actions has one run. */
  const actions = spec.actions.length === 0 ? [undefined] : testedActionsOf(spec, gaps);
  const runAllActions = (pollingTransactions: readonly string[]) =>
    mapInWorkerPool(actions, jobs, (action) =>
      runWithShortestClientWaits({ schedule: [], root: undefined, action, pollingTransactions, gaps }, spec, runOnce),
    );
  const firstRuns = await runAllActions([]);
  /** A poller is recognized only at the end of a run, when its commits have been numbered as points. So the runs are made again. */
  const polls = pollingTransactionsOf(firstRuns);
  const hasPoints = firstRuns.some(({ points }) => points.length > 0);
  const secondRuns = polls.length > 0 && hasPoints ? await runAllActions(polls) : firstRuns;
  /** Only a second process shows that the usual response to a poll differs from one to the next, and that changes the numbers again. */
  const laterPolls = pollingTransactionsOf(secondRuns);
  const hasNewResponse = laterPolls.some((each) => hasResponses(each) && !polls.includes(each));
  const runs = hasNewResponse ? await runAllActions(laterPolls) : secondRuns;
  if (runs.length < actions.length) return undefined;

  const failed = runs.find((run) => !hasPassed(run));
  if (failed !== undefined)
    return (await withCancelAsRival(failed, spec, jobs, runOnce, options)) ?? excusedIfMisspelt(failed, runs, spec);
  const withShortestWaits = joinRuns(runs);
  /** Only the jobs that have run an action are used, since any other would first have to start its own process. */
  const startedJobs = Math.min(jobs, actions.length);
  const root =
    withShortestWaits && (await withPointsOfLongerWaits(withShortestWaits, runs, spec, startedJobs, runOnce));
  if (root === undefined || !hasPassed(root)) return root;
  return withPreparedRequests(root, spec, startedJobs, runOnce, options);
}

/**
 * A workflow can be canceled only while it runs. So if a cancel was refused at every gap, it is sent during the action that it
 * undoes. If it is accepted there, the root is made anew, with the cancel only as a rival.
 */
async function withCancelAsRival(
  failed: RunSummary,
  spec: Spec,
  jobs: number,
  runOnce: RunOnce,
  options: RootOptions,
): Promise<RunSummary | undefined> {
  const cancel = testedActionsOf(spec, failed.gaps).find(({ name }) => name === failed.firstRefused);
  if (!violatesEffectWorks(failed) || cancel === undefined) return undefined;
  const gaps: ClientWaits = { ...failed.gaps, [cancel.name]: 'running' };
  for (const action of spec.actions.filter((each) => undoesAction(cancel, each))) {
    const trial = await runOnce({ schedule: [], root: undefined, action, preparedRequestName: cancel.name, gaps });
    if (trial?.acceptedActions?.includes(cancel.name) !== true) continue;
    const root = await runRoot(spec, jobs, runOnce, { ...options, gaps });
    const answers = trial.answers.filter((signature) => signature.startsWith(`${cancel.name}.`));
    const limit = notSeenLine('cancel-as-rival', { cancel: cancel.name, action: action.name });
    return root && { ...root, answers: [...root.answers, ...answers], unseen: [...(root.unseen ?? []), limit] };
  }
  return undefined;
}

const pollingTransactionsOf = (runs: readonly RunSummary[]): string[] => [
  ...new Set(runs.flatMap(({ pollingTransactions = [] }) => pollingTransactions)),
];

/**
 * Whether a name that no run has found may be the reason for a violation. What is counted at a provider depends on no store and no
 * record, and a store that nobody uses doubles nothing.
 */
function mayExplain(
  { id }: MissedName,
  { rule, effect }: RunSummary['harms'][number],
  { effects, books, installed }: Spec,
): boolean {
  const [, member = ''] = id.split('/');
  const isAboutStore = installed.some(({ place }) => pointerOf(place) === id);
  const isAtProvider =
    effects.some(({ name, at }) => name === effect && at !== undefined) && !books.some(({ name }) => name === effect);
  if (isAtProvider) return !isAboutStore && member !== 'books' && member !== 'always';
  return !isAboutStore || rule !== 'SAGA-DOUBLE';
}

/** A program that fails without faults is not blamed if a name in the file, likely misspelt, may explain all its violations. */
function excusedIfMisspelt(failed: RunSummary, runs: readonly RunSummary[], spec: Spec): RunSummary {
  const names = { found: runs.flatMap((run) => run.names.found), missed: failed.names.missed };
  const miss = namesMissedInAllRuns([names]).find((each) =>
    failed.harms.every((finding) => mayExplain(each, finding, spec)),
  );
  if (miss?.isDecisive !== true || failed.broken.length === 0) return { ...failed, names };
  const finding = failed.harms.find(({ rule }) => rule === 'EFFECT-WORKS');
  const consequence = finding === undefined ? '' : `. It may only follow from this: ${finding.harm}; ${finding.cause}`;
  const unjudged = `${miss.text}${consequence}`;
  return { ...failed, names, broken: [], alsoBroken: [], harms: [], story: [], blame: 'adapter', unjudged };
}

/** An action under test, and a request that is to be sent concurrently with it. */
interface Pair {
  readonly action: Action;
  readonly request: ReturnType<typeof concurrentRequestsFor>[number];
}

/** What the run for a pair has shown. */
type Prepared = { readonly pair: Pair } & Pick<RunSummary, 'points' | 'tables' | 'warnings'>;

function isPointOf({ action, request }: Pair, id: string): boolean {
  const { scope, companion } = parsePoint(id);
  return scope === action.name && companion === request.name;
}

/**
 * A concurrent request may need preparation: steps of `given`, or earlier actions. These may make the tested action send other
 * statements than it does alone. So each such pair gets a run without faults of its own, whose points replace those in the root.
 * A replay needs only the pairs that its own faults name.
 */
async function withPreparedRequests(
  root: RunSummary,
  spec: Spec,
  jobs: number,
  runOnce: RunOnce,
  { replayedPoints }: RootOptions,
): Promise<RunSummary> {
  const isNeeded = (pair: Pair) => replayedPoints?.some((id) => isPointOf(pair, id)) ?? true;
  const pairs = testedActionsOf(spec, root.gaps).flatMap((action) =>
    concurrentRequestsFor(action, spec)
      .filter((request) => request.faults.length > 0 && needsPreparation(request, action, spec))
      .map((request): Pair => ({ action, request })),
  );
  const prepared = await mapInWorkerPool(pairs.filter(isNeeded), jobs, (pair) =>
    runPrepared(pair, root, spec, runOnce),
  );
  const isReplaced = (point: InjectionPoint) => prepared.some(({ pair }) => isPointOf(pair, point.id));
  return {
    ...root,
    points: [...root.points.filter((point) => !isReplaced(point)), ...prepared.flatMap(({ points }) => points)],
    warnings: [...root.warnings, ...prepared.flatMap(({ warnings }) => warnings)],
    tables: Object.assign({}, root.tables, ...prepared.map(({ tables }) => tables)),
  };
}

/**
 * Runs the action with the preparation for its concurrent request. The result is undefined if the run has no verdict, and the pair then keeps the root's
 * points.
 */
async function runPrepared(pair: Pair, root: RunSummary, spec: Spec, runOnce: RunOnce): Promise<Prepared | undefined> {
  const { action, request } = pair;
  /** The request may be a webhook that, as the root has shown, never comes. */
  const canBeSent = concurrentRequestsFor(action, spec, root).some(({ name }) => name === request.name);
  if (!canBeSent) return { pair, points: [], tables: {}, warnings: [] };

  const run = await runOnce({ schedule: [], root, action, preparedRequestName: request.name });
  if (run === undefined || run.unjudged !== null) return undefined;
  const points = run.points.filter(({ id }) => isPointOf(pair, id));
  const neverMet = `${request.name} never met ${action.name}: beside it,`;
  const warnings: Remark[] = [];
  const isExpectedToMeet = request.kind !== 'other customer' || request.action === action;
  if (run.points.length === 0 && isExpectedToMeet)
    warnings.push(remark('request-not-sent', `${neverMet} a step or an action before ${action.name} is refused`));
  else if (request.isLateWebhook && points.length === 0)
    warnings.push(remark('request-not-sent', `${neverMet} no such webhook came about`));
  return { pair, points, tables: run.tables, warnings };
}

function longestOfEach(records: readonly Readonly<Record<string, number>>[]): Record<string, number> {
  const shortestFirst = records.flatMap(Object.entries<number>).toSorted(([, a], [, b]) => a - b);
  return Object.fromEntries(shortestFirst);
}

/**
 * Joins the runs of all actions, none of which has a violation, into one. `run.ts` explains the fields. A field of `RunSummary` that is not listed here is
 * taken from the first run alone.
 */
function joinRuns(runs: readonly RunSummary[]): RunSummary | undefined {
  const [first] = runs;
  return (
    first && {
      ...first,
      points: runs.flatMap(({ points }) => points),
      shapes: runs.map(callSequenceOf),
      deeds: Object.assign({}, ...runs.map(({ deeds }) => deeds)),
      polled: runs.flatMap(({ polled = [] }) => polled),
      pollingTransactions: pollingTransactionsOf(runs),
      gaps: Object.fromEntries(runs.flatMap(({ gaps = {} }) => Object.entries(gaps))),
      lastingWrites: Object.assign({}, ...runs.map(({ lastingWrites }) => lastingWrites)),
      jobTimes: {
        pickupMs: Math.max(...runs.map(({ jobTimes }) => jobTimes?.pickupMs ?? 0)),
        workMs: Math.max(...runs.map(({ jobTimes }) => jobTimes?.workMs ?? 0)),
      },
      unknownTimerReads: runs.flatMap(({ unknownTimerReads = [] }) => unknownTimerReads),
      invariantsAwaitingPoll: runs.flatMap(({ invariantsAwaitingPoll = [] }) => invariantsAwaitingPoll),
      workerStatements: runs.flatMap(({ workerStatements = [] }) => workerStatements),
      hasPointInJob: runs.some(({ hasPointInJob }) => hasPointInJob),
      exercised: runs.flatMap(({ exercised = [] }) => exercised),
      writers: runs.flatMap(({ writers = [] }) => writers),
      idle: runs.flatMap(({ idle = [] }) => idle),
      unseen: runs.flatMap(({ unseen = [] }) => unseen),
      idleSleepsMs: runs.flatMap(({ idleSleepsMs = [] }) => idleSleepsMs),
      jobs: runs.flatMap(({ jobs }) => jobs),
      hasBackground: runs.some(({ hasBackground }) => hasBackground),
      tables: Object.assign({}, ...runs.map(({ tables }) => tables)),
      requestMs: longestOfEach(runs.map(({ requestMs = {} }) => requestMs)),
      answers: runs.flatMap(({ answers }) => answers),
      warnings: runs.flatMap(({ warnings }) => warnings),
      names: { found: runs.flatMap(({ names }) => names.found), missed: runs.flatMap(({ names }) => names.missed) },
    }
  );
}
