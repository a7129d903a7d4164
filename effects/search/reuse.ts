/**
 * Saves the start of a server for each schedule, by running many schedules in one process. What that process remembers of earlier
 * ones could cause a failure or hide one, so its results are not simply trusted:
 * - A failure counts only if a fresh process has shown the same one.
 * - A pass counts only if the process has worked before and after it. A *control* shows that: the run without faults, once more.
 *
 * Whenever there is a doubt, the schedule is run in a fresh process.
 */

import type { Point } from '../../harness/search/tree.ts';
import { placeholdersIn } from '../../io/values.ts';
import { type Action, databasesOf, isBroker, type Spec } from '../file/spec.ts';
import { callOfPoint, edgeAt, parsePoint } from '../history/points.ts';
import type { Job, Part } from './job.ts';
import { caseIdOf, hasPassed, type Run } from './run.ts';

/** Reuse is given up once so many more attempts have been wasted than have succeeded. */
const INITIAL_CREDIT = 4;

/** Whether the file allows one process to serve many schedules. */
export function isReused(spec: Spec): boolean {
  const { version, kind, server, isSystem, ownServices, env, cwd, setup, given, actions, always } = spec;
  const startsReusableServer = version > 1 && kind === 'serve' && server?.run !== undefined && server.fresh !== true;
  const startsCalleesForEachRun = !isSystem && ownServices.some(({ hasFaults }) => !hasFaults);
  if (!startsReusableServer || startsCalleesForEachRun) return false;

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

const hasRestoredState = (spec: Spec): boolean =>
  spec.isSystem ? spec.installed.some((each) => !isBroker(each)) : databasesOf(spec).length > 0;

const timesCalled = ({ points }: Run, call: string): number => points.filter((each) => each.call === call).length;

/** The points of the run that none of the others has. */
const pointsOnlyIn = (run: Run, ...others: readonly Run[]): readonly Point[] =>
  run.points.filter(({ id }) => !others.some(({ points }) => points.some((each) => each.id === id)));

/** Two failures count as the same if they have the same case and reason code. In a system, each case and each edge is confirmed once. */
const findingsOf = ({ harms }: Run): readonly string[] =>
  harms.flatMap((finding) => {
    const { code, facts } = finding.reason;
    return facts.edge === undefined ? `${caseIdOf(finding)} ${code}` : [caseIdOf(finding), String(facts.edge)];
  });

/**
 * A new process (the `root`) may make a call more often than a used one (the `control`), as to fill a cache. A fault at such a
 * call needs a new process. So does a run without faults if its action has any such call, since it must learn all points.
 */
function needsColdProcess({ schedule: [firstFault], action }: Part, root: Run, control: Run): boolean {
  const callsOfAction = root.points.map(({ call }) => call).filter((call) => parsePoint(call).scope === action?.name);
  const relevantCalls = firstFault === undefined ? callsOfAction : [callOfPoint(firstFault.at)];
  return relevantCalls.some((call) => timesCalled(root, call) !== timesCalled(control, call));
}

/** The run without faults for this action. It need not wait for later calls unless the program works in the background. */
function controlFor(action: Action | undefined, root: Run): Part {
  const { hasBackground, pollingTransactions, gaps } = root;
  return { schedule: [], root: undefined, action, isHurried: !hasBackground, pollingTransactions, gaps };
}

export class Reuse {
  private readonly spec: Spec;
  /** The latest control of each action in a process that had served before. */
  private readonly controls = new Map<Action | undefined, Run>();
  /** The jobs whose process has been seen to work since its last schedule. */
  private readonly workingJobs = new Set<Job>();
  /** For each finding of a fresh process, the number of the first schedule that had it. */
  private readonly firstScheduleByFinding = new Map<string, number>();
  /** Schedules are numbered as they begin. They may end in another order. */
  private schedulesBegun = 0;
  private credit = INITIAL_CREDIT;

  constructor(spec: Spec) {
    this.spec = spec;
  }

  async play(job: Job, part: Part, root: Run, needsNewProcess: boolean): Promise<Run | undefined> {
    const number = this.schedulesBegun++;
    const mayReuse = !needsNewProcess && this.credit > 0;
    const reused = mayReuse ? await this.playReused(job, part, root, number) : undefined;
    if (reused !== undefined) return reused;

    this.workingJobs.delete(job);
    const run = await job.playFresh(part);
    if (run !== undefined && part.schedule.length > 0) this.noteFindings(run, number);
    return run;
  }

  private noteFindings(run: Run, number: number): void {
    for (const finding of findingsOf(run)) {
      const first = this.firstScheduleByFinding.get(finding) ?? number;
      this.firstScheduleByFinding.set(finding, Math.min(first, number));
    }
  }

  /** Undefined if the schedule needs a fresh process after all. */
  private async playReused(job: Job, part: Part, root: Run, number: number): Promise<Run | undefined> {
    const { schedule, action } = part;
    /** Two first requests at once can expose a race in lazy initialization, which a used process has behind it. */
    if (schedule.length === 1 && schedule[0]?.fault === 'overlap') return undefined;

    const control = controlFor(action, root);
    const worksBefore = await this.makeReady(job, control);
    if (!worksBefore) return this.wasted();
    if (needsColdProcess(part, root, this.controls.get(action) ?? root)) return undefined;

    const run = await job.playAgain(part);
    if (run === undefined) return this.wasted();
    if (!this.isTrustworthy(run, part, number)) return undefined;
    if (schedule.length === 0 && (await hasChancePoints(run, job, part, root))) return undefined;

    const worksAfter = this.hasShownItWorks(run, job, action) || (await this.passesControl(job, control));
    if (!worksAfter) return this.wasted();
    this.credit++;
    return run;
  }

  /**
   * Such a run needs no control after it. If a program's state is in a database, the success of its action shows enough. In a system
   * every edge of the control must have been used, since a consumer may have lost its connection in an earlier run.
   */
  private hasShownItWorks(run: Run, job: Job, action: Action | undefined): boolean {
    if (!this.spec.isSystem) return hasRestoredState(this.spec) && job.hasSucceeded;
    const edgesOf = ({ points }: Run) => points.map(({ id }) => edgeAt(parsePoint(id).place));
    const control = this.controls.get(action);
    return control !== undefined && edgesOf(control).every((edge) => edgesOf(run).includes(edge));
  }

  /** Starts a process if the job has none, and runs a control unless the process and the action have had one. False if that fails. */
  private async makeReady(job: Job, control: Part): Promise<boolean> {
    if (!job.isServing) {
      if (!hasPassed(await job.playFresh(control))) return false;
      this.workingJobs.add(job);
    }
    const isReady = this.workingJobs.has(job) && this.controls.has(control.action);
    return isReady || this.passesControl(job, control);
  }

  /**
   * A report shows only the first schedule with each finding, and counts the later ones. So a failure in a used process is accepted
   * if an earlier schedule has had it in a fresh one.
   */
  private isTrustworthy(run: Run, { schedule }: Part, number: number): boolean {
    const wasSeenEarlier = (finding: string) => (this.firstScheduleByFinding.get(finding) ?? Infinity) < number;
    const gotAllFaults = run.struck.length >= schedule.length;
    return findingsOf(run).every(wasSeenEarlier) && gotAllFaults && !run.hasHung && run.unjudged === null;
  }

  private async passesControl(job: Job, control: Part): Promise<boolean> {
    const run = await job.playAgain(control);
    if (run === undefined || !hasPassed(run)) return false;
    this.controls.set(control.action, run);
    this.workingJobs.add(job);
    return true;
  }

  private wasted(): undefined {
    this.credit--;
    return undefined;
  }
}

/**
 * The slow timers of an old process make calls that no schedule would meet again. So a point that the root does not have counts only
 * if a second run has it too.
 */
async function hasChancePoints(run: Run, job: Job, part: Part, root: Run): Promise<boolean> {
  if (pointsOnlyIn(run, root).length === 0) return false;
  const again = await job.playAgain(part);
  return again === undefined || pointsOnlyIn(run, root, again).length > 0;
}
