/** The run without faults. Each action has a run of its own, so a schedule needs to play only one. */
import { pooled } from '../../../search/pooled.ts';
import { type Point, shapeOf } from '../../../search/tree.ts';
import { concurrentRequestsFor, needsPreparation } from '../drivers/concurrent-requests.ts';
import { actionsBefore, mayQueueJob, undoesAction } from '../file/flows.ts';
import { missedIn } from '../file/lookups.ts';
import type { Spec } from '../file/spec.ts';
import { parsePoint } from '../history/points.ts';
import type { Part } from './job.ts';
import { excused, type Run } from './run.ts';

type Play = (part: Part) => Promise<Run | undefined>;

/** Undefined if the search was ended first. */
export async function playRoot(spec: Spec, jobs: number, play: Play): Promise<Run | undefined> {
  const { actions } = spec;
  const parts = actions.length === 0 ? [undefined] : actions;
  const playAll = (pollingTransactions: readonly string[]) =>
    pooled(parts, jobs, (action) =>
      playAction({ schedule: [], root: undefined, action, pollingTransactions }, spec, play),
    );
  const firstRuns = await playAll([]);
  /** A poller is known only at the end of a run. Its commits were counted as points, so the run is played again without them. */
  const polls = pollingTransactionsOf(firstRuns);
  const hasPoints = firstRuns.some(({ points }) => points.length > 0);
  const runs = polls.length > 0 && hasPoints ? await playAll(polls) : firstRuns;
  if (runs.length < parts.length) return undefined;
  const bad = runs.find(({ broken, unjudged }) => broken.length > 0 || unjudged !== null);
  if (bad !== undefined) return unlessMisnamed(bad, runs);
  const root = joined(runs);
  /** A further job would first have to start its own process. */
  return root && withPreparedRequests(root, spec, Math.min(jobs, parts.length), play);
}

/** A cancel may work only while its job is pending. If it fails after the job, it is sent before it, here and in all later runs. */
async function playAction(part: Part, spec: Spec, play: Play): Promise<Run | undefined> {
  const { action } = part;
  const run = await play(part);
  if (action === undefined || !run?.harms.some(({ rule }) => rule === 'EFFECT-WORKS')) return run;
  const cancelsJob = actionsBefore(action, spec).some((each) => undoesAction(action, each) && mayQueueJob(each, spec));
  const early = cancelsJob ? await play({ ...part, earlyActions: [action.name] }) : undefined;
  return early === undefined || early.harms.some(({ rule }) => rule === 'EFFECT-WORKS') ? run : early;
}

const pollingTransactionsOf = (runs: readonly Run[]): string[] => [
  ...new Set(runs.flatMap(({ pollingTransactions = [] }) => pollingTransactions)),
];

/** A program that fails without faults is not blamed if the file has a name that none of the runs has found. */
function unlessMisnamed(bad: Run, runs: readonly Run[]): Run {
  const names = { found: runs.flatMap((run) => run.names.found), missed: bad.names.missed };
  const [miss] = missedIn([names]);
  const failure = bad.harms.find(({ rule }) => rule === 'EFFECT-WORKS');
  const seen = failure === undefined ? '' : `. It may only follow from this: ${failure.harm}; ${failure.cause}`;
  return miss?.isDecisive === true && bad.broken.length > 0
    ? excused({ ...bad, names }, 'adapter', `${miss.text}${seen}`)
    : { ...bad, names };
}

/**
 * The steps and earlier actions that a concurrent request needs may send the tested action down another path. So each such pair
 * has a run without faults of its own, which shows where that request can meet the action.
 */
async function withPreparedRequests(root: Run, spec: Spec, jobs: number, play: Play): Promise<Run> {
  const pairs = spec.actions.flatMap((action) =>
    concurrentRequestsFor(action, spec)
      .filter((request) => request.faults.length > 0 && needsPreparation(request, action, spec))
      .map((request) => ({ action, request })),
  );
  const prepared = await pooled(pairs, jobs, async ({ action, request }) => {
    const isOfPair = ({ id }: Point) =>
      parsePoint(id).scope === action.name && parsePoint(id).companion === request.name;
    /** The root may have shown that the request's action causes no webhook. */
    const canMeet = concurrentRequestsFor(action, spec, root).some(({ name }) => name === request.name);
    if (!canMeet) return { isOfPair, points: [], tables: {}, warnings: [] };
    const run = await play({ schedule: [], root, action, beside: request.name });
    if (run?.unjudged !== null) return undefined;
    const points = run.points.filter(isOfPair);
    const neverMet = `${request.name} never met ${action.name}: beside it,`;
    const warnings: string[] = [];
    if (run.points.length === 0) warnings.push(`${neverMet} a step or an action before ${action.name} is refused`);
    else if (request.isLate && points.length === 0) warnings.push(`${neverMet} no such webhook came about`);
    return { isOfPair, points, tables: run.tables, warnings };
  });
  const isReplaced = (point: Point) => prepared.some(({ isOfPair }) => isOfPair(point));
  return {
    ...root,
    points: [...root.points.filter((point) => !isReplaced(point)), ...prepared.flatMap(({ points }) => points)],
    warnings: [...root.warnings, ...prepared.flatMap(({ warnings }) => warnings)],
    tables: Object.assign({}, root.tables, ...prepared.map(({ tables }) => tables)),
  };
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
      pollMs: Math.max(...runs.map(({ pollMs = 0 }) => pollMs)),
      workerStatements: runs.flatMap(({ workerStatements = [] }) => workerStatements),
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
