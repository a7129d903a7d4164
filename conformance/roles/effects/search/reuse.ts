/**
 * Lets one process of a server play many schedules. What it remembers of earlier ones could cause a failure or hide one, so:
 * a failure counts only from a fresh process, and a pass only from a process that has worked before and after it.
 * A *control* shows that: the run without faults, once more.
 */

import { placeholdersIn } from '../../../../io/values.ts';
import type { Point } from '../../../search/tree.ts';
import type { Action, Spec } from '../file/spec.ts';
import { callOfPoint, parsePoint } from '../history/points.ts';
import type { Job, Part } from './job.ts';
import type { Run } from './run.ts';
import { caseIdOf } from './run.ts';

/** So many tries may be in vain, beyond one for each that was not, before every schedule starts a process of its own. */
const SPARE_TRIES = 4;

export function isReused(spec: Spec): boolean {
  const { version, serve, env, cwd, setup, worker, database, given, actions, always } = spec;
  if (spec.services.some(({ run }) => run !== undefined)) return false;
  const names = (part: unknown) => placeholdersIn(JSON.stringify(part));
  const isBound = names([serve?.run, serve?.env, env, cwd, setup, worker]).some((name) =>
    /^(order|schedule)$/.test(name),
  );
  /** These verdicts depend on how much is left of what customers share, and only a database can be put back. */
  const isScarce = always.length > 0 || actions.some(({ atMost }) => atMost === 1);
  const isRenewed = database !== undefined || names([given, actions]).includes('schedule');
  return version > 1 && serve?.run !== undefined && serve.fresh !== true && !isBound && (isRenewed || !isScarce);
}

const isSound = (run: Run | undefined): run is Run => run?.broken.length === 0 && run.unjudged === null;
const countOf = ({ points }: Run, call: string): number => points.filter((each) => each.call === call).length;
const pointsBeyond = (run: Run, ...others: readonly Run[]): readonly Point[] =>
  run.points.filter(({ id }) => !others.some(({ points }) => points.some((each) => each.id === id)));
const findingsOf = ({ harms }: Run): readonly string[] => harms.map((harm) => `${caseIdOf(harm)} ${harm.reason.code}`);

/**
 * Whether its first fault is at a call that a new process makes more often, as it does to fill a cache. A run that only
 * learns points must see every such call of its action.
 */
function isCold({ schedule: [first], action }: Part, root: Run, control: Run): boolean {
  const own = root.points.flatMap(({ call }) => (parsePoint(call).scope === action?.name ? [call] : []));
  return (first === undefined ? own : [callOfPoint(first.at)]).some(
    (call) => countOf(root, call) !== countOf(control, call),
  );
}

export class Reuse {
  private readonly spec: Spec;
  /** The latest control of each action in a process that had served before. */
  private readonly controls = new Map<Action | undefined, Run>();
  /** The jobs whose process has worked since its last schedule. */
  private readonly proven = new Set<Job>();
  /** For each finding of a fresh process, the first turn that has had it. */
  private readonly confirmed = new Map<string, number>();
  private turns = 0;
  private credit = SPARE_TRIES;

  constructor(spec: Spec) {
    this.spec = spec;
  }

  async play(job: Job, part: Part, root: Run, isFresh: boolean): Promise<Run | undefined> {
    const turn = this.turns++;
    const reused = isFresh || this.credit <= 0 ? undefined : await this.playReused(job, part, root, turn);
    if (reused !== undefined) return reused;
    this.proven.delete(job);
    const run = await job.playFresh(part);
    for (const finding of run === undefined || part.schedule.length === 0 ? [] : findingsOf(run))
      this.confirmed.set(finding, Math.min(turn, this.confirmed.get(finding) ?? turn));
    return run;
  }

  /** Undefined if the schedule needs a fresh process. */
  private async playReused(job: Job, part: Part, root: Run, turn: number): Promise<Run | undefined> {
    const { schedule, action } = part;
    const { hasBackground, pollingTransactions, earlyActions } = root;
    const control: Part = {
      schedule: [],
      root: undefined,
      action,
      isHurried: !hasBackground,
      pollingTransactions,
      earlyActions,
    };
    /** Several first requests at once find what a program sets up only when it is first needed. */
    if (schedule.length === 1 && schedule[0]?.fault === 'overlap') return undefined;
    if (!job.isServing) {
      if (!isSound(await job.playFresh(control))) return this.inVain();
      this.proven.add(job);
    }
    const isReady = this.proven.has(job) && this.controls.has(action);
    if (!isReady && !(await this.passes(job, control))) return this.inVain();
    if (isCold(part, root, this.controls.get(action) ?? root)) return undefined;
    const run = await job.playAgain(part);
    if (run === undefined) return this.inVain();
    /** A report shows the first schedule of each finding. Later ones are only counted. */
    const isKnown = findingsOf(run).every((finding) => (this.confirmed.get(finding) ?? turn) < turn);
    if (!isKnown || run.hasHung || run.unjudged !== null || run.struck.length < schedule.length) return undefined;
    /** The slow timers of an old process make calls that no schedule would meet again, so a new point must come twice. */
    if (schedule.length === 0 && pointsBeyond(run, root).length > 0) {
      const again = await job.playAgain(part);
      if (again === undefined || pointsBeyond(run, root, again).length > 0) return undefined;
    }
    const hasWorked = (this.spec.database !== undefined && job.hasSucceeded) || (await this.passes(job, control));
    if (!hasWorked) return this.inVain();
    this.credit++;
    return run;
  }

  private async passes(job: Job, control: Part): Promise<boolean> {
    const run = await job.playAgain(control);
    if (!isSound(run)) return false;
    this.controls.set(control.action, run);
    this.proven.add(job);
    return true;
  }

  private inVain(): undefined {
    this.credit--;
    return undefined;
  }
}
