/**
 * Lets `runner.ts` run many schedules on one running program, which saves its start. What the program remembers of earlier schedules could hide a failure, so a
 * pass counts only if the program has worked before and after it. A *health check* shows that: one more order, without faults. If a system of several
 * services serves no such order after a fault, that is the schedule's failure.
 */

import { type Action, isBroker, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { CLIENT } from '../../../conformance/harness/events/events.ts';
import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import { placeholdersIn } from '../../../conformance/io/values.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { advise } from '../advice/reasons.ts';
import type { TraceRow } from '../advice/rows.ts';
import { edgeAt, parsePoint, pointIdWithoutNumber } from '../history/points.ts';
import { violatesEffectWorks } from './gap-search.ts';
import type { Job, RunRequest } from './job.ts';
import { missedScheduledFault } from './levels.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { remarkOnSingleFailure } from './unconfirmed.ts';

/** Each successful reuse earns one credit, and each wasted attempt costs one. Reuse is given up when the credit is used up. */
const INITIAL_CREDIT = 4;

/** Whether the file allows one process to serve many schedules. */
export function allowsProcessReuse(spec: Spec): boolean {
  const { kind, server, services, ownServices, env, cwd, setup, given, actions, always } = spec;
  const startsReusableServer = kind === 'serve' && server?.run !== undefined && server.fresh !== true;
  const startsSandboxForEachRun = services.some(({ sandbox }) => sandbox !== undefined);
  if (!startsReusableServer || startsSandboxForEachRun) return false;

  const placeholdersOf = (fields: unknown) => placeholdersIn(JSON.stringify(fields));
  const isStartedForOneSchedule = placeholdersOf([ownServices, env, cwd, setup]).some(
    (name) => name === 'order' || name === 'schedule',
  );
  /**
   * Invariants and `atMost` depend on what earlier customers have left, such as the stock. So each schedule needs its own. A sum
   * is compared with its first value in the same run.
   */
  const dependsOnSharedState =
    always.some(({ terms }) => terms === undefined) || actions.some(({ atMost }) => atMost === 1);
  /** A database is restored after each run, and requests with `{schedule}` in them name new things each time. */
  const isStateNewForEachSchedule = hasRestoredState(spec) || placeholdersOf([given, actions]).includes('schedule');
  return !isStartedForOneSchedule && (!dependsOnSharedState || isStateNewForEachSchedule);
}

const hasRestoredState = (spec: Spec): boolean => spec.installed.some((each) => !isBroker(each));

const timesCalled = ({ points }: RunSummary, call: string): number =>
  points.filter((each) => each.call === call).length;

/** The points of the run that none of the others has. */
const pointsOnlyIn = (run: RunSummary, ...others: readonly RunSummary[]): readonly InjectionPoint[] =>
  run.points.filter(({ id }) => !others.some(({ points }) => points.some((each) => each.id === id)));

/**
 * A new process (the `root`) may make a call more often than a used one (the `healthCheck`), as to fill a cache. A fault at such a
 * call needs a new process. So does a run without faults if its action has any such call, since it must learn all points.
 */
function needsColdProcess(
  { schedule: [firstFault], action }: RunRequest,
  root: RunSummary,
  healthCheck: RunSummary,
): boolean {
  const callsOfAction = root.points.map(({ call }) => call).filter((call) => parsePoint(call).scope === action?.name);
  const relevantCalls = firstFault === undefined ? callsOfAction : [pointIdWithoutNumber(firstFault.at)];
  return relevantCalls.some((call) => timesCalled(root, call) !== timesCalled(healthCheck, call));
}

/** Returns the request for a health check of this action. It need not wait for later calls (`skipsFinalWait`) unless the program works in the background. */
function healthCheckFor(
  action: Action | undefined,
  { hasBackground, pollingTransactions, gaps, grain }: RunSummary,
): RunRequest {
  const fromRoot = { pollingTransactions, gaps, ...(grain && { grain }) };
  return { schedule: [], root: undefined, action, isHealthCheck: true, skipsFinalWait: !hasBackground, ...fromRoot };
}

const whatFailedIn = ({ unjudged, harms: [first] }: RunSummary): string =>
  unjudged ?? (first?.rule === 'EFFECT-WORKS' ? first.cause : `${first?.harm}`);

/**
 * Warns of a health check that has failed. A later order may rightly be refused, as when the stock is gone. Any other violation is one that no new start will
 * show.
 */
function warningsOfLaterOrder(healthCheck: RunSummary | undefined): readonly Remark[] {
  if (healthCheck === undefined || healthCheck.broken.length === 0 || violatesEffectWorks(healthCheck)) return [];
  const remedy = 'if it only cannot bear that its stores and providers are reset, give it "fresh": true';
  const text = `orders without faults failed once the system had served others (${remedy}): ${whatFailedIn(healthCheck)}`;
  return [remark('later-order-fails', text, { rules: healthCheck.harms.map(({ rule }) => rule) })];
}

const asSecondOrder = (text: string): string => text.replaceAll('order-1', 'order-2');

/**
 * Turns a run that has passed into a failure, because the order after it has failed. The new trace joins both; `isTelling` marks the rows that a short report
 * shows.
 */
function withFailedHealthCheck(
  run: RunSummary,
  trace: readonly TraceRow[],
  healthCheck: RunSummary,
  lastError: string | undefined,
): RunSummary {
  const seen = `${whatFailedIn(healthCheck)}${lastError === undefined ? '' : `. The last error was: ${lastError}`}`;
  const harm = 'after this fault, the next order fails';
  const text = 'waits through the horizon, and begins a new order, which gets no fault';
  const pause: TraceRow = { kind: 'other', from: CLIENT, to: null, text, result: '', changed: [], isTelling: true };
  const ofFault = trace.map((row) => ({ ...row, isTelling: row.kind === 'fault' }));
  const lastTry = healthCheck.story.slice(
    healthCheck.story.findLastIndex(({ from, to }) => from === CLIENT && to !== null),
  );
  const ofNextOrder = lastTry.map((row) => ({ ...row, text: asSecondOrder(row.text), isTelling: true }));
  return {
    ...run,
    broken: ['EFFECT-WORKS'],
    harms: [{ rule: 'EFFECT-WORKS', effect: null, harm, ...advise('edge/stays-down', { seen: asSecondOrder(seen) }) }],
    story: [...ofFault, pause, ...ofNextOrder],
  };
}

const textWithoutJumpLengths = ({ schedule }: RunRequest): string =>
  scheduleText(schedule.map(({ at, fault }) => ({ at, fault })));

export class ProcessReuse {
  /** The latest health check of each action that has passed in a process which had served before. */
  private readonly healthChecks = new Map<Action | undefined, RunSummary>();
  /** The jobs whose process has been seen to work since its last schedule. */
  private readonly workingJobs = new Set<Job>();
  /** The schedules that have had a run, without the lengths of their jumps of the clock. */
  private readonly triedSchedules = new Set<string>();
  private credit = INITIAL_CREDIT;

  async runWithReuse(
    job: Job,
    runRequest: RunRequest,
    root: RunSummary,
    needsNewStart: boolean,
  ): Promise<RunSummary | undefined> {
    const { schedule, action } = runRequest;
    const healthCheck = healthCheckFor(action, root);
    const warnings: Remark[] = [];
    /** Two first requests at once can expose a race in lazy initialization, which a used process has behind it. */
    const isFirstRace = schedule.length === 1 && schedule[0]?.fault === 'overlap';
    const mayReuse = !needsNewStart && !isFirstRace && this.credit > 0;
    if (this.credit > 0 && !this.healthChecks.has(action)) {
      if (!job.canServeAnotherRun) await job.runFresh(healthCheck);
      const laterOrder = await this.runHealthCheck(job, healthCheck, warnings);
      if (!hasPassed(laterOrder)) this.credit--;
      warnings.push(...warningsOfLaterOrder(laterOrder));
    } else if (mayReuse && !this.workingJobs.has(job)) await this.runHealthCheck(job, healthCheck, warnings);

    const isWorking = this.workingJobs.delete(job);
    const isUsable =
      mayReuse && isWorking && !needsColdProcess(runRequest, root, this.healthChecks.get(action) ?? root);
    const reused = isUsable ? await this.runOnUsedProcess(job, runRequest, root, warnings) : undefined;
    this.triedSchedules.add(textWithoutJumpLengths(runRequest));
    const run = reused ?? (await this.runOnNewProcess(job, runRequest, healthCheck, warnings));
    return run && { ...run, warnings: [...run.warnings, ...warnings] };
  }

  /** Runs the schedule on the job's running program. The result is undefined if the schedule needs a new start after all. */
  private async runOnUsedProcess(
    job: Job,
    runRequest: RunRequest,
    root: RunSummary,
    warnings: Remark[],
  ): Promise<RunSummary | undefined> {
    const run = await job.runReused(runRequest);
    if (run === undefined) return void this.credit--;
    /**
     * A used process may refuse the order before its fault, as when the stock is gone. The search repeats a schedule whose first run has missed a fault, but it
     * does not see the further runs, such as those with a follow-up or a long outage.
     */
    const isFurtherRun = this.triedSchedules.has(textWithoutJumpLengths(runRequest));
    if (isFurtherRun && missedScheduledFault({ schedule: runRequest.schedule, run })) return void this.credit--;
    /** A run without faults shows which points there are, and nothing confirms it later. */
    const isInDoubt =
      runRequest.schedule.length === 0 && (!hasPassed(run) || (await hasChancePoints(run, job, runRequest, root)));
    if (isInDoubt || run.unjudged !== null) return undefined;
    const judged = await this.withNextOrder(run, job, runRequest, healthCheckFor(runRequest.action, root), warnings);
    if (hasPassed(judged) && !this.workingJobs.has(job)) return void this.credit--;
    this.credit++;
    return judged;
  }

  private async runOnNewProcess(
    job: Job,
    runRequest: RunRequest,
    healthCheck: RunRequest,
    warnings: Remark[],
  ): Promise<RunSummary | undefined> {
    const run = await job.runFresh(runRequest);
    const canServeAgain = this.healthChecks.has(runRequest.action);
    return run !== undefined && canServeAgain ? this.withNextOrder(run, job, runRequest, healthCheck, warnings) : run;
  }

  /** Finds out whether the program still works after the job's last run. */
  private async withNextOrder(
    run: RunSummary,
    job: Job,
    runRequest: RunRequest,
    healthCheck: RunRequest,
    warnings: Remark[],
  ): Promise<RunSummary> {
    const { traceOfLastRun } = job;
    const isConfirming = runRequest.grain === 'exact' && hasPassed(run);
    if (!isConfirming && this.hasShownItWorks(run, runRequest.action)) this.workingJobs.add(job);
    if (this.workingJobs.has(job) || !hasPassed(run)) return run;
    /** The harness itself may break a program by restoring its stores. */
    if (isConfirming && hasPassed(await job.runReused({ ...healthCheck, grain: 'exact' }, { restores: false })))
      return run;

    const next = await this.runHealthCheck(job, healthCheck, warnings);
    const staysDown = next !== undefined && !hasPassed(next) && next.blame !== 'harness' && run.struck.length > 0;
    if (!staysDown) return run;
    const failed = withFailedHealthCheck(run, traceOfLastRun(), next, job.lastError);
    await job.clear();
    /** In real time, a circuit breaker may stay open for longer than the horizon. */
    if (run.time !== undefined) return failed;
    const remarks = failed.harms.map(({ harm, cause }) => remark('real-time', `${harm}: ${cause}`));
    return { ...run, warnings: [...run.warnings, ...remarks] };
  }

  /**
   * Whether the run needs no health check after it. If a program's state is in a database, the success of its action shows enough. In a system, every edge (a
   * caller with its callee) of the health check must have been used, and an edge that a fault has cut must have been used again.
   */
  private hasShownItWorks({ points, struck }: RunSummary, action: Action | undefined): boolean {
    const edgeOf = ({ id }: InjectionPoint) => edgeAt(parsePoint(id).place);
    const edges = points.map(edgeOf);
    const onlyPauses = (index: number) => parsePoint(points[index]?.id ?? '').companion !== undefined;
    const isUsedAgain = (index: number) =>
      edges[index] === undefined || onlyPauses(index) || edges.lastIndexOf(edges[index]) > index;
    const usesAllEdges = this.healthChecks.get(action)?.points.every((point) => edges.includes(edgeOf(point))) === true;
    return usesAllEdges && struck.every(isUsedAgain);
  }

  /** A pool may notice a broken connection only when it is used, so a health check that fails gets a second try. */
  private async runHealthCheck(job: Job, healthCheck: RunRequest, warnings: Remark[]): Promise<RunSummary | undefined> {
    this.workingJobs.delete(job);
    const first = await job.runReused(healthCheck);
    if (first === undefined) return undefined;
    const run = hasPassed(first) ? first : await job.runReused(healthCheck);
    if (run === undefined || !hasPassed(run)) return run;
    if (run !== first)
      warnings.push(
        remarkOnSingleFailure(
          first.broken[0],
          `an order without faults failed once between two schedules: ${whatFailedIn(first)}`,
        ),
      );
    this.healthChecks.set(healthCheck.action, run);
    this.workingJobs.add(job);
    return run;
  }
}

/**
 * Whether the run has points that came by chance. The slow timers of an old process make calls that no schedule would meet again. So a point that the root does
 * not have counts only if a second run has it too.
 */
async function hasChancePoints(run: RunSummary, job: Job, runRequest: RunRequest, root: RunSummary): Promise<boolean> {
  if (pointsOnlyIn(run, root).length === 0) return false;
  const again = await job.runReused(runRequest);
  return again === undefined || pointsOnlyIn(run, root, again).length > 0;
}
