/** Time in one run: where the fault `time-passes` can strike, and what happens while time passes there and at the end. */

import type { FaultName, FaultSchedule } from '../../harness/search/faults.ts';
import type { Values } from '../../io/values.ts';
import { FEW_STOPS, type Grain, JUMPS, msOf, SECOND, STOPS } from '../file/lengths.ts';
import { longestDowntimeOf, longestHoldOf, retryWindowOf } from '../file/lifetimes.ts';
import { allowed, type Effect } from '../file/spec.ts';
import { CLOCK, changesIn, type Event, type NoteEvent, PROGRAM, type WorkerName } from '../history/events.ts';
import { isProviderWrite, parsePoint, withCompanion } from '../history/points.ts';
import { passedIn } from '../history/time.ts';
import type { Program } from '../sandbox/program.ts';
import type { Followers } from './followers.ts';
import { isChange, jobsOf, type ScheduledJob, type Watched, watchJob } from './jobs.ts';
import { type Stretch, type Timed, Timekeeper } from './timekeeper.ts';

interface Host extends Timed, Watched {
  readonly schedule: FaultSchedule;
  readonly values: Values;
  readonly faults: { readonly injectedCount: number };
  readonly deployment: { readonly dir: string; readonly commands: Program[] };
  readonly races: { releaseHeldJobs(): Promise<void> | undefined };
  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined;
  start(command: string, own: Readonly<Record<string, string>>, values: Values): Program;
  inBackground(work: () => Promise<void>): Promise<void>;
  killCaller(worker: WorkerName | undefined): Promise<void>;
}

/** At a call or statement, time passes before it arrives, before its answer does, or after a kill in place of the answer. */
export const WAITS = ['a slow request', 'a slow reply', 'downtime'] as const;
export type Wait = (typeof WAITS)[number] | 'a slow customer' | 'a slow delivery' | 'a late repeat' | 'a pause';

/** What a program does within this time of its last answer gets all faults. Later, only its writes to providers do. */
export const SOON_MS = 6 * SECOND;

export class Time {
  readonly keeper: Timekeeper;
  /** The file's `clock`. */
  readonly length: number;
  /** Of the fault, once it has struck. */
  jumpMs: number | undefined;
  /** How much of the jump had passed when the caller gave up, or a provider last changed. */
  turnMs: number | undefined;
  /** The program must not be started before this resolves. */
  downtime: Promise<void> | undefined;
  /** The form in which the fault has struck. */
  wait: Wait | undefined;
  /** The time at the end of the run has begun to pass. */
  isRunningOut = false;
  private readonly run: Host;
  private readonly offered = new Set<string>();
  private readonly seen = new Set<string>();
  private readonly started: Program[] = [];
  private readonly stops: readonly number[];
  private passages = 0;
  private repairs = 0;
  private passed = 0;

  constructor(run: Host, followers: Followers, grain: Grain) {
    this.run = run;
    this.keeper = new Timekeeper(run, followers, grain);
    this.keeper.hasSkipped = jobsOf(run.spec).length > 0;
    this.stops = grain === 'coarse' ? FEW_STOPS : STOPS;
    this.length = msOf(run.spec.clock ?? '');
  }

  get isPassing(): boolean {
    return this.passages > 0;
  }

  /** A key may be forgotten by now, so a careful client does not repeat its request. */
  get isTooLateToRepeat(): boolean {
    return this.passed > retryWindowOf(this.run.spec);
  }

  /** How often a poller asks depends on the steps of the clock, so no schedule can name one of its calls. */
  spares(point: string): boolean {
    return this.isPassing && (this.repairs > 0 || !isProviderWrite(parsePoint(point).place));
  }

  /** A schedule has the fault at most once. */
  faults(effect?: Effect): readonly 'time-passes'[] {
    return (this.wait ?? this.jumpMs) === undefined ? allowed(['time-passes'], this.run.spec, effect) : [];
  }

  /** Offers a point for each way to wait, and returns the one that the schedule has. A retry gets none of its own. */
  at<Offered extends Wait>(call: string, waits: readonly Offered[], effect?: Effect): Offered | undefined {
    if (this.run.faults.injectedCount > 0 && this.offered.has(call)) return undefined;
    this.offered.add(call);
    const mayKill = allowed([call === 'answer' ? 'restart' : 'kill-after'], this.run.spec, effect).length > 0;
    const wait = waits
      .filter((each) => mayKill || each !== 'downtime')
      .find((each) => this.run.faultAt(withCompanion(call, each), this.faults(effect)) !== undefined);
    this.wait ??= wait;
    return wait;
  }

  /** Holds a call during the jump, or until its caller `isGone`. */
  hold(what: string, isGone?: () => boolean, most = Infinity): Promise<void> {
    const holdMs = longestHoldOf(this.run.spec);
    return this.keeper.holding(() =>
      this.jump(`holds ${what}`, Math.min(most, holdMs), { ...(isGone && { isOver: isGone }) }),
    );
  }

  /** Kills the server or that worker, which stays down during the jump. `hangUp` ends its call, which may hold a lock. */
  crash(hangUp: () => void, worker?: WorkerName): Promise<void> {
    const most = longestDowntimeOf(this.run.spec);
    this.downtime = this.keeper.holding(async () => {
      await this.run.killCaller(worker);
      hangUp();
      await this.jump(`keeps the ${worker ?? PROGRAM} down`, most);
    });
    return this.downtime;
  }

  async jump(why: string, most = Infinity, hooks: Pick<Stretch, 'isOver' | 'afterStep'> = {}): Promise<void> {
    const { run } = this;
    const ms = Math.min(run.schedule.find((step) => step.ms !== undefined)?.ms ?? Infinity, this.length, most);
    const isFirst = this.jumpMs === undefined;
    this.jumpMs ??= ms;
    const delay: NoteEvent = { type: 'note', kind: 'other', party: CLOCK, text: why, delayMs: 0 };
    run.record(delay);
    /** From now on no job is held for a response, and that must not depend on whether it has begun already. */
    const released = run.races.releaseHeldJobs();
    if (released !== undefined) await released;
    const { passed, turn } = await this.pass(ms, hooks);
    delay.delayMs = passed;
    if (!isFirst) return;
    this.turnMs = passed < ms || hooks.isOver?.() === true ? passed : turn;
    this.jumpMs = Math.min(ms, JUMPS.find((each) => each >= passed) ?? ms);
  }

  /** Before the verdict, `clock` passes. `tend` starts what has crashed, and delivers webhooks. */
  finish(tend: () => Promise<void>): Promise<void> {
    return this.run.inBackground(async () => {
      await this.keeper.rest(0);
      this.isRunningOut = true;
      await this.pass(this.length, { afterStep: tend });
      const running = this.started.filter(({ exit }) => exit === undefined);
      const over = Promise.all(running.map(({ exited }) => exited));
      if (running.length > 0)
        await this.keeper.hurrying(Promise.race([over, this.run.pause(this.run.spec.limits.runMs)]), this.length);
    });
  }

  async pass(ms: number, hooks: Pick<Stretch, 'isOver' | 'afterStep'> = {}) {
    const { run, keeper } = this;
    const [running, before] = [new Map<string, Program>(), this.passed];
    const jobs = new Map(jobsOf(run.spec).map((job) => [job.command, job]));
    let turn: number | undefined;
    let from = 0;
    const afterStep = async (hasActed = false) => {
      this.passed = Math.max(this.passed, before + stretch.passed);
      await hooks.afterStep?.();
      const events = run.events.slice(from);
      if (events.some((each) => each.type === 'late' || changesIn(each).length > 0)) turn = stretch.passed;
      if (events.filter((each) => this.isNews(each)).length === 0 && !hasActed)
        for (const each of events) if (passedIn(each) === 0) each.isIdle = true;
      from = run.events.length;
    };
    const stretch: Stretch = { ...hooks, passed: 0, held: keeper.held, stirs: [], afterStep };
    await keeper.rest(stretch.held);
    from = run.events.length;
    this.passages++;
    try {
      for (const stop of [...this.stops.filter((each) => each < ms), ms]) {
        await keeper.pass(stretch, stop);
        if (stretch.passed < stop) break;
        for (const job of jobs.values()) await afterStep(await this.runJob(job, running, stretch.held));
      }
    } finally {
      this.passages--;
    }
    return { passed: stretch.passed, turn };
  }

  private isNews(event: Event): boolean {
    if (event.type !== 'call') return event.type === 'late' || event.kind !== 'other';
    const isFirst = this.seen.size < this.seen.add(`${event.label} ${event.reply}`).size;
    if (event.isStatement === true) return isFirst && isChange(event);
    return event.from !== PROGRAM || event.fault !== null || isChange(event) || (isFirst && event.verb !== null);
  }

  /** A job that sleeps, or waits for a lock, goes on while time passes. One that fails has its next turn. True if it has acted. */
  private async runJob({ name, place, command }: ScheduledJob, running: Map<string, Program>, held: number) {
    const { run } = this;
    if (run.signal.aborted || (running.has(command) && running.get(command)?.process.exit === undefined)) return false;
    const [hasActed, isRepair] = [watchJob(run, command), place[0] === 'recover'];
    run.record({ type: 'note', kind: 'other', party: PROGRAM, job: name, text: `runs its job "${name}"` });
    const program = run.start(command, isRepair ? {} : (run.spec.server?.env ?? {}), run.values);
    program.process.child.stdin?.end();
    for (const list of [this.started, run.deployment.commands]) list.push(program);
    running.set(command, program);
    this.repairs += Number(isRepair);
    await this.keeper.rest(held);
    this.repairs -= Number(isRepair);
    return hasActed();
  }
}
