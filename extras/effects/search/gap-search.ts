/**
 * Decides how long the client waits before each of its requests. That wait is a *gap* (`history/gaps.ts`), and is counted in *turns*, each of which ends when
 * the program becomes idle after a change. The gap `last` is the longest wait. The harness cannot tell whether such work is a job, for which a client waits,
 * or an expiry, before which a client comes. So it tries both orders. All faults are tried at the shortest gap at which the request succeeds. Each later gap
 * gets faults at the calls that no earlier gap has, and single faults at its writes to providers. A refusal at a later gap is no failure, but a duplicate
 * effect is. `root.ts` and `runner.ts` call this file.
 */

import { actionsBefore, mayQueueJob, undoesAction } from '../../../conformance/harness/effects-file/flows.ts';
import { type Action, formOf, hasWorker, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { mapInWorkerPool } from '../../../conformance/harness/search/pooled.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { type ClientWait, type ClientWaits, clientWaitBefore } from '../history/gaps.ts';
import { isProviderWrite, parsePoint } from '../history/points.ts';
import type { RunRequest } from './job.ts';
import type { LongerClientWait, RunSummary } from './run.ts';

/** Runs the program once. The result is undefined if the search was ended first. */
export type RunOnce = (runRequest: RunRequest) => Promise<RunSummary | undefined>;

/** A request that is refused is tried again after each turn, up to this many turns. */
const MAX_TURNS = 8;
const EVERY_GAP: readonly ClientWait[] = [...Array.from({ length: MAX_TURNS }, (_, index) => index + 1), 'last'];

export const violatesEffectWorks = ({ harms }: RunSummary): boolean =>
  harms.some(({ rule }) => rule === 'EFFECT-WORKS');

/** Returns the gaps that may help a refused request. A cancel may work only while the job that it cancels has not begun, which is the gap `pending`. */
function gapsToTry(name: string, spec: Spec): readonly ClientWait[] {
  if (formOf(spec) === 'resource') return EVERY_GAP;
  const action = spec.actions.find((each) => each.name === name);
  if (action === undefined || action.after.length === 0) return [];
  const cancelsJob = actionsBefore(action, spec).some((each) => undoesAction(action, each) && mayQueueJob(each, spec));
  return cancelsJob ? ['pending', ...EVERY_GAP] : EVERY_GAP;
}

/**
 * Makes the run without faults at the shortest gaps at which its requests succeed. If a request is refused at every gap, it returns the first run in which
 * that request was refused.
 */
export async function runWithShortestClientWaits(
  runRequest: RunRequest,
  spec: Spec,
  runOnce: RunOnce,
): Promise<RunSummary | undefined> {
  const run = await runOnce(runRequest);
  return run && retryAtLongerGaps(run, runRequest, spec, runOnce);
}

async function retryAtLongerGaps(
  refused: RunSummary,
  runRequest: RunRequest,
  spec: Spec,
  runOnce: RunOnce,
): Promise<RunSummary | undefined> {
  const { firstRefused: name } = refused;
  const { gaps = {} } = runRequest;
  const mayGapHelp = violatesEffectWorks(refused) && refused.isRefusedAtOnce !== true;
  if (!mayGapHelp || name === undefined || clientWaitBefore(name, gaps) !== 0) return refused;
  for (const gap of gapsToTry(name, spec)) {
    const later = { ...runRequest, gaps: { ...gaps, [name]: gap } };
    const run = await runOnce(later);
    if (run === undefined) return undefined;
    const isOvercome = run.unjudged === null && (!violatesEffectWorks(run) || run.firstRefused !== name);
    if (isOvercome) return retryAtLongerGaps(run, later, spec, runOnce);
    if (run.isGapTooLong === true) break;
  }
  return refused;
}

/** Returns the actions that get a run of their own. One with the gap `running` is sent only during another action. */
export const testedActionsOf = ({ actions }: Spec, gaps: ClientWaits = {}): readonly Action[] =>
  actions.filter(({ name }) => clientWaitBefore(name, gaps) !== 'running');

/** Names the requests of an action's run whose gap varies: the action itself, and those that follow it, such as a buyer's return page. */
function stepsOf(action: Action, { sentActions = [] }: RunSummary): readonly string[] {
  const following = sentActions.slice(sentActions.indexOf(action.name) + 1);
  return [...(action.after.length > 0 ? [action.name] : []), ...following];
}

const gapsAfter = (base: ClientWait): readonly ClientWait[] =>
  typeof base === 'number' ? [base + 1, base + 2, 'last'] : [];

/** A run in which the request `step` of the action's run had a longer gap than it needs. */
interface LaterGapRun {
  readonly action: Action;
  readonly step: string;
  readonly gaps: ClientWaits;
  readonly run: RunSummary;
}

async function runLaterGaps(
  action: Action,
  step: string,
  root: RunSummary,
  runOnce: RunOnce,
): Promise<readonly LaterGapRun[]> {
  const base = clientWaitBefore(step, root.gaps ?? {});
  const tried: LaterGapRun[] = [];
  for (const gap of gapsAfter(base)) {
    const gaps = { ...root.gaps, [step]: gap };
    const run = await runOnce({ schedule: [], root, action, gaps, isClientLate: true });
    if (run === undefined) break;
    tried.push({ action, step, gaps, run });
    /** The whole horizon has passed, so this was the last gap. Something may have expired in the program's memory. */
    if (run.isGapTooLong === true) break;
  }
  return tried;
}

function lateViolationWarning({ step, run }: LaterGapRun): Remark {
  const text = [
    `${run.broken.join(', ')} failed when the client waited for the program's background work before ${step}.`,
    'The result does not count this, since a late action may rightly have no effect.',
    'Check what the program does when a client is slow',
  ].join(' ');
  return remark('fails-for-slow-client', text, { rules: run.harms.map(({ rule }) => rule) });
}

/**
 * Adds to the root the points that only a later gap has. If the run at a later gap has a duplicate effect, it returns that run instead. `runs` has the run of
 * each action, in the order of `testedActionsOf`, and `root` was joined from them.
 */
export async function withPointsOfLongerWaits(
  root: RunSummary,
  runs: readonly RunSummary[],
  spec: Spec,
  jobs: number,
  runOnce: RunOnce,
): Promise<RunSummary> {
  if (!hasWorker(spec) && !root.hasBackground) return root;
  const steps = testedActionsOf(spec, root.gaps).flatMap((action, index) =>
    stepsOf(action, runs[index] ?? root).map((step) => ({ action, step })),
  );
  const allTried = (
    await mapInWorkerPool(steps, jobs, ({ action, step }) => runLaterGaps(action, step, root, runOnce))
  ).flat();

  const doubled = allTried.find(({ run }) => run.harms.some(({ rule }) => rule === 'SAGA-DOUBLE'));
  if (doubled !== undefined) return doubled.run;

  const [points, warnings, tables] = [[...root.points], [...root.warnings], { ...root.tables }];
  const laterGaps: LongerClientWait[] = [];
  for (const tried of allTried) {
    const { gaps, run } = tried;
    if (run.broken.length > 0 && run.firstRefused === undefined) warnings.push(lateViolationWarning(tried));
    if (run.broken.length > 0 || run.unjudged !== null) continue;
    const knownCalls = new Set(points.map(({ call }) => call));
    const own = run.points.filter(({ call, faults }) => faults.length > 0 && !knownCalls.has(call));
    points.push(...own);
    Object.assign(tables, run.tables);
    const isServedAfterTurn = run.firstRefused === undefined && run.isGapTooLong !== true;
    laterGaps.push({
      gaps,
      points: run.points.map(({ id }) => id),
      ownPoints: own.map(({ id }) => id),
      isServedAfterTurn,
    });
  }
  const workerStatements = [root, ...allTried.map(({ run }) => run)].flatMap((run) => run.workerStatements ?? []);
  return { ...root, points, warnings, tables, laterGaps, workerStatements };
}

/**
 * Runs a schedule at the gap to which its first point belongs. A saved failure does not say at which gap it was found, and a change of
 * the program may have moved it. So a replay runs at each gap that has the point, and passes only if all of them do.
 * The same call to a provider may be made by other code after a job, so a single fault at a write is run at those gaps too.
 */
export async function runWithClientWaitsOfPoint(
  runRequest: RunRequest,
  isReplay: boolean,
  runOnce: RunOnce,
): Promise<RunSummary | undefined> {
  const at = runRequest.schedule[0]?.at ?? '';
  const reaching = runRequest.root?.laterGaps?.filter(({ points }) => points.includes(at)) ?? [];
  const owner = reaching.find(({ ownPoints }) => ownPoints.includes(at));
  const runAt = (later: LongerClientWait | undefined) =>
    runOnce(later === undefined ? runRequest : { ...runRequest, gaps: later.gaps, isClientLate: true });
  const isWrong = (run: RunSummary | undefined) => run === undefined || run.broken.length > 0 || run.unjudged !== null;

  const { place, companion } = parsePoint(at);
  const isAtWrite = runRequest.schedule.length === 1 && companion === undefined && isProviderWrite(place);
  const others = reaching.filter((each) => each !== owner && (isReplay || (isAtWrite && each.isServedAfterTurn)));

  let chosen = await runAt(owner);
  for (const later of others) {
    if (isWrong(chosen)) break;
    const run = await runAt(later);
    if (isWrong(run) || (run?.struck.length ?? 0) > (chosen?.struck.length ?? 0)) chosen = run;
  }
  return chosen;
}
