/**
 * Makes the *root* of the search: the run without faults, whose calls are the points at which faults can be injected. If the file
 * has actions, each is run by itself, so that a schedule needs to run only one. Those runs are then joined into one root.
 */
import { pooled } from '../../harness/search/pooled.ts';
import { type Point, shapeOf } from '../../harness/search/tree.ts';
import { concurrentRequestsFor, needsPreparation } from '../drivers/concurrent-requests.ts';
import { actionsBefore, mayQueueJob, undoesAction } from '../file/flows.ts';
import { missedIn } from '../file/lookups.ts';
import type { Action, Spec } from '../file/spec.ts';
import { parsePoint } from '../history/points.ts';
import type { Part } from './job.ts';
import { excused, hasPassed, type Run } from './run.ts';

type Play = (part: Part) => Promise<Run | undefined>;

/** Undefined if the search was ended first. */
export async function playRoot(spec: Spec, jobs: number, play: Play): Promise<Run | undefined> {
  /** A file without actions has one run. */
  const actions = spec.actions.length === 0 ? [undefined] : spec.actions;
  const playAll = (pollingTransactions: readonly string[]) =>
    pooled(actions, jobs, (action) =>
      playAction({ schedule: [], root: undefined, action, pollingTransactions }, spec, play),
    );
  const firstRuns = await playAll([]);
  /** A poller is recognized only at the end of a run, when its commits have been numbered as points. So the runs are made again. */
  const polls = pollingTransactionsOf(firstRuns);
  const hasPoints = firstRuns.some(({ points }) => points.length > 0);
  const runs = polls.length > 0 && hasPoints ? await playAll(polls) : firstRuns;
  if (runs.length < actions.length) return undefined;

  const failed = runs.find((run) => !hasPassed(run));
  if (failed !== undefined) return excusedIfMisspelt(failed, runs);
  const root = joined(runs);
  /** Only the jobs that have run an action are used, since any other would first have to start its own process. */
  const startedJobs = Math.min(jobs, actions.length);
  return root && withPreparedRequests(root, spec, startedJobs, play);
}

const doesNotWork = ({ harms }: Run): boolean => harms.some(({ rule }) => rule === 'EFFECT-WORKS');

/** The run of one action. A buyer who has waited for the worker in vain may have come back too late, so a prompt one is tried too. */
async function playAction(part: Part, spec: Spec, play: Play): Promise<Run | undefined> {
  const played = await play(part);
  if (played === undefined) return undefined;
  const { actionWithOpenPayment: checkout } = played;
  if (checkout === undefined || part.skipsWaitForPayment === true)
    return withRightWaitsForJobs(played, part, spec, play);

  const promptRun = await playAction({ ...part, skipsWaitForPayment: true }, spec, play);
  if (promptRun === undefined) return undefined;
  const missedWrite = writeOnlyForPromptBuyer(promptRun, played);
  const isPromptRunBetter = missedWrite !== undefined && !losesPromisedJob(promptRun, played, checkout);
  if (!hasPassed(played) || isPromptRunBetter)
    return withLateViolations(promptRun, played, `after ${checkout} for the worker to book a buyer's payment`);
  const warnings = missedWrite === undefined ? [] : [untestedWriteText(missedWrite, checkout)];
  return withRightWaitsForJobs({ ...played, warnings: [...played.warnings, ...warnings] }, part, spec, play);
}

/** A write with which the program serves a prompt buyer and not a late one, such as the sale of a seat that is still held. */
function writeOnlyForPromptBuyer(promptRun: Run, lateRun: Run): string | undefined {
  if (promptRun.unjudged !== null || doesNotWork(promptRun)) return undefined;
  const lateWrites = [...Object.values(lateRun.deeds).flat(), ...(lateRun.polled ?? [])];
  const promptWrites = Object.values(promptRun.deeds).flat();
  return promptWrites.find((write) => !lateWrites.includes(write));
}

/** Whether the response of the checkout has promised a job, and only the long wait has shown one, as behind a rare poll. */
function losesPromisedJob(promptRun: Run, lateRun: Run, checkout: string): boolean {
  const hasLateRunSeenJob = (lateRun.pollMs ?? 0) > 0;
  return hasLateRunSeenJob && promptRun.joblessActions?.includes(checkout) === true;
}

const untestedWriteText = (write: string, checkout: string): string =>
  [
    `the path of a prompt buyer got no faults, since the harness waited long for the job of ${checkout}. Only on that path, ${write}.`,
    'To test it too, let the worker poll every few seconds under test',
  ].join(' ');

/**
 * If the run has waited for a job that never came, it is made again without that wait, in which holds may have expired, and which
 * would be taken for the interval of the polls. If an action is refused, it may only have come too late or too early for a job.
 */
async function withRightWaitsForJobs(played: Run, part: Part, spec: Spec, play: Play): Promise<Run | undefined> {
  const run = keepingWaitForUnseenJob(played, part);
  const { joblessActions = [] } = run;
  const awaitedInVain = joblessActions.find((name) => !part.joblessActions?.includes(name));
  if (awaitedInVain !== undefined) {
    const promptRun = await playAction({ ...part, joblessActions }, spec, play);
    const wait = `after ${awaitedInVain} for a job that the harness never saw`;
    return promptRun && withLateViolations(promptRun, run, wait);
  }
  if (!doesNotWork(run)) return run;
  return (await playBeforeJob(part, spec, play)) ?? playAfterJob(part, run, play);
}

/**
 * A job may make no call that the harness sees, as one on SQLite does, and show itself only by breaking an invariant. The wait after
 * the action under test delays no request but that of a checkout's return page, so it does not excuse that.
 */
function keepingWaitForUnseenJob(run: Run, { action }: Part): Run {
  const hasBrokenInvariant = run.harms.some(({ rule }) => rule === 'EFFECT-INVARIANT');
  if (!hasBrokenInvariant) return run;
  return { ...run, joblessActions: run.joblessActions?.filter((name) => name !== action?.name) };
}

/**
 * A violation that shows only after the wait is a warning. A real client may wait as long. But the checker cannot tell a fault of the
 * program from a job that rightly refuses a late action, such as a cancel after its deadline.
 */
function withLateViolations(promptRun: Run, lateRun: Run, whenAndForWhat: string): Run {
  const lateCases = lateRun.broken.filter((id) => !promptRun.broken.includes(id));
  if (lateCases.length === 0 || doesNotWork(lateRun)) return promptRun;
  const warning = [
    `${lateCases.join(', ')} failed in a run that waited ${whenAndForWhat}.`,
    'The result does not count this, since a late action may rightly have no effect.',
    'Check what the program does when a client is slow',
  ].join(' ');
  return { ...promptRun, warnings: [...promptRun.warnings, warning] };
}

/**
 * An action that cancels a queued job may work only while that job is pending. If it fails once the job is done, it is tried again
 * as an *early action*, which is sent before the job runs. If that works, all later runs send it so.
 */
async function playBeforeJob(part: Part, spec: Spec, play: Play): Promise<Run | undefined> {
  const { action } = part;
  if (action === undefined) return undefined;
  const cancelsJob = actionsBefore(action, spec).some((each) => undoesAction(action, each) && mayQueueJob(each, spec));
  if (!cancelsJob) return undefined;
  const early = await play({ ...part, earlyActions: [action.name] });
  return early === undefined || doesNotWork(early) ? undefined : early;
}

/**
 * A refused action may need a job of which the file says nothing. So the action before it becomes an *awaited action*, after which
 * the worker gets its whole time. If that works, all later runs wait so. A chain of actions may have several such jobs.
 * Returns the run that has got furthest along the chain.
 */
async function playAfterJob(part: Part, refused: Run, play: Play): Promise<Run> {
  const { actionBeforeRefusal: name, awaitedActions = [] } = refused;
  if (name === undefined || awaitedActions.includes(name)) return refused;
  const run = await play({ ...part, awaitedActions: [...awaitedActions, name] });
  const isRefusedAgain = run?.actionBeforeRefusal === name;
  if (run === undefined || isRefusedAgain) return refused;
  const furthest = doesNotWork(run) ? await playAfterJob(part, run, play) : run;
  const warning = `say in the file what the job of ${name} makes, if it has one. Each run now waits at least limits.repairMs after ${name}, since a later action was refused without that wait`;
  return { ...furthest, warnings: [...furthest.warnings, warning] };
}

const pollingTransactionsOf = (runs: readonly Run[]): string[] => [
  ...new Set(runs.flatMap(({ pollingTransactions = [] }) => pollingTransactions)),
];

/** A program that fails without faults is not blamed if the file has a name, likely misspelt, that none of the runs has found. */
function excusedIfMisspelt(failed: Run, runs: readonly Run[]): Run {
  const names = { found: runs.flatMap((run) => run.names.found), missed: failed.names.missed };
  const [miss] = missedIn([names]);
  if (miss?.isDecisive !== true || failed.broken.length === 0) return { ...failed, names };
  const finding = failed.harms.find(({ rule }) => rule === 'EFFECT-WORKS');
  const consequence = finding === undefined ? '' : `. It may only follow from this: ${finding.harm}; ${finding.cause}`;
  return excused({ ...failed, names }, 'adapter', `${miss.text}${consequence}`);
}

/** An action under test, and a request that is to be sent concurrently with it. */
interface Pair {
  readonly action: Action;
  readonly request: ReturnType<typeof concurrentRequestsFor>[number];
}

/** What the run for a pair has shown. */
type Prepared = { readonly pair: Pair } & Pick<Run, 'points' | 'tables' | 'warnings'>;

function isPointOf({ action, request }: Pair, { id }: Point): boolean {
  const { scope, companion } = parsePoint(id);
  return scope === action.name && companion === request.name;
}

/**
 * A concurrent request may need preparation: steps of `given`, or earlier actions. These may make the tested action send other
 * statements than it does alone. So each such pair gets a run without faults of its own, whose points replace those in the root.
 */
async function withPreparedRequests(root: Run, spec: Spec, jobs: number, play: Play): Promise<Run> {
  const pairs = spec.actions.flatMap((action) =>
    concurrentRequestsFor(action, spec)
      .filter((request) => request.faults.length > 0 && needsPreparation(request, action, spec))
      .map((request): Pair => ({ action, request })),
  );
  const prepared = await pooled(pairs, jobs, (pair) => playPrepared(pair, root, spec, play));
  const isReplaced = (point: Point) => prepared.some(({ pair }) => isPointOf(pair, point));
  return {
    ...root,
    points: [...root.points.filter((point) => !isReplaced(point)), ...prepared.flatMap(({ points }) => points)],
    warnings: [...root.warnings, ...prepared.flatMap(({ warnings }) => warnings)],
    tables: Object.assign({}, root.tables, ...prepared.map(({ tables }) => tables)),
  };
}

/** Undefined if the run could not be judged. The pair then keeps the points that the root has for it. */
async function playPrepared(pair: Pair, root: Run, spec: Spec, play: Play): Promise<Prepared | undefined> {
  const { action, request } = pair;
  /** The request may be a webhook that, as the root has shown, never comes. */
  const canBeSent = concurrentRequestsFor(action, spec, root).some(({ name }) => name === request.name);
  if (!canBeSent) return { pair, points: [], tables: {}, warnings: [] };

  const run = await play({ schedule: [], root, action, beside: request.name });
  if (run === undefined || run.unjudged !== null) return undefined;
  const points = run.points.filter((point) => isPointOf(pair, point));
  const neverMet = `${request.name} never met ${action.name}: beside it,`;
  const warnings: string[] = [];
  if (run.points.length === 0) warnings.push(`${neverMet} a step or an action before ${action.name} is refused`);
  else if (request.isLate && points.length === 0) warnings.push(`${neverMet} no such webhook came about`);
  return { pair, points, tables: run.tables, warnings };
}

/** The runs of all actions, none of which has a violation, as one run. */
function joined(runs: readonly Run[]): Run | undefined {
  const [first] = runs;
  return (
    first && {
      ...first,
      points: runs.flatMap(({ points }) => points),
      shapes: runs.map(shapeOf),
      deeds: Object.assign({}, ...runs.map(({ deeds }) => deeds)),
      polled: runs.flatMap(({ polled = [] }) => polled),
      pollingTransactions: pollingTransactionsOf(runs),
      earlyActions: runs.flatMap(({ earlyActions = [] }) => earlyActions),
      awaitedActions: runs.flatMap(({ awaitedActions = [] }) => awaitedActions),
      joblessActions: runs.flatMap(({ joblessActions = [] }) => joblessActions),
      skipsWaitForPayment: runs.some(({ skipsWaitForPayment }) => skipsWaitForPayment),
      pollMs: Math.max(...runs.map(({ pollMs = 0 }) => pollMs)),
      workerStatements: runs.flatMap(({ workerStatements = [] }) => workerStatements),
      hasPointInJob: runs.some(({ hasPointInJob }) => hasPointInJob),
      exercised: runs.flatMap(({ exercised = [] }) => exercised),
      writers: runs.flatMap(({ writers = [] }) => writers),
      idle: runs.flatMap(({ idle = [] }) => idle),
      jobs: runs.flatMap(({ jobs }) => jobs),
      hasBackground: runs.some(({ hasBackground }) => hasBackground),
      tables: Object.assign({}, ...runs.map(({ tables }) => tables)),
      commandMs: Object.assign({}, ...runs.map(({ commandMs }) => commandMs)),
      answers: runs.flatMap(({ answers }) => answers),
      warnings: runs.flatMap(({ warnings }) => warnings),
      names: { found: runs.flatMap(({ names }) => names.found), missed: runs.flatMap(({ names }) => names.missed) },
    }
  );
}
