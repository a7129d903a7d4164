/** Waits for the file's worker: until it is ready, until it has had its turn, and until it has done what was promised. */
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { faultNamed } from '../../../search/faults.ts';
import { check, mayResolveLater, type Violation } from '../check/check.ts';
import { jobsOf } from '../clock/jobs.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  changesIn,
  type Event,
  isFault,
  isUnclear,
  PROGRAM,
} from '../history/events.ts';
import { firstJobCallIn, hasFaultAtWorker, isJobCall, isTellingProviderCall } from '../history/jobs.ts';
import type { Arrival } from '../sandbox/callers.ts';
import type { ClientHistory } from './driver.ts';
import { awaitQuiet } from './quiet.ts';
import type { RunParts } from './run-parts.ts';
import type { Workers } from './workers.ts';

interface Host extends RunParts {
  readonly workers: Workers;
}

/** Between two looks at the worker's processes. */
const LOOK_MS = 25;
/** A worker that begins its job so soon after the response is woken by its queue, and does not poll. */
const PROMPT_MS = 100;
/** Times `limits.settleMs`: how long a worker has for the retry of a call whose outcome it does not know. */
const RETRY_SETTLES = 4;
const BACKOFF_GROWTH = 4;
/** Times the interval of its polls: a worker has surely looked at its queue by then. */
const TURN = 1.25;

/** Gives all that the driver has recorded, with a fresh reading of the program's records as its last snapshot. */
export type ReadHistory = () => Promise<ClientHistory>;

/** After such an event the worker has its whole time again. */
const isProgress = (event: Event): boolean =>
  isFault(event) || changesIn(event).length > 0 || (event.type === 'call' && event.to === PROGRAM);

/** Work that is still under way may look like these violations. */
const MAY_BE_UNFINISHED = ['EFFECT-BOOKS', 'EFFECT-INVARIANT', 'EFFECT-ALL-OR-NONE', 'EFFECT-AMOUNT'];
const mayBeUnfinished = (violation: Violation): boolean =>
  mayResolveLater(violation) || MAY_BE_UNFINISHED.includes(violation.rule);

export class QueuedWork {
  private readonly context: Host;
  /** On the program's clock, as all times here. */
  private readyAt: number | undefined;
  private firstWaitAt: number | undefined;
  /** The calls of the worker that are not its routine, each with the number of events before it came. */
  private readonly arrivals: { readonly label: string; readonly at: number; readonly eventCount: number }[] = [];
  private readonly visitedPlaces = new Set<string>();
  private latestNewPlaceAt = -Infinity;
  /** How many times the harness has begun, and has ceased, to let the worker go on beside a held call. */
  private readonly holds = { begun: 0, ended: 0 };
  private progress = { count: -1, at: 0, gapMs: 0 };

  constructor(context: Host) {
    this.context = context;
  }

  /**
   * How long the worker may take to notice a job, as far as this run has shown that. It is 0 if it begins at once. The worker went
   * to sleep when it was ready, so if it is slow to begin its first job, it has slept for one interval of its polls.
   */
  get pollMs(): number {
    const { readyAt, firstWaitAt, arrivals, context } = this;
    const firstCall = firstJobCallIn(context.events);
    const index = firstCall === undefined ? -1 : context.events.indexOf(firstCall);
    const ofFirstCall = arrivals.findLast(({ label, eventCount }) => label === firstCall?.label && eventCount <= index);
    const begunAt = (ofFirstCall ?? arrivals[0])?.at;
    if (readyAt === undefined || firstWaitAt === undefined || begunAt === undefined) return 0;
    return begunAt - firstWaitAt > PROMPT_MS ? begunAt - readyAt : 0;
  }

  /** Told of each call of the worker that is not its routine. */
  noteArrival({ place, label }: Arrival): void {
    const at = this.context.now();
    this.arrivals.push({ label, at, eventCount: this.context.events.length });
    if (!this.visitedPlaces.has(place)) this.latestNewPlaceAt = at;
    this.visitedPlaces.add(place);
  }

  /** Starts the worker, and waits until it is idle. What it sends until then is its routine, since no job exists yet. */
  async startWorker(): Promise<void> {
    const { context } = this;
    const { workers, polls, deployment, spec, watchdog } = context;
    if (!workers.ensureRunning()) return;
    watchdog.watch('the start of the worker', false, 2);
    const quietMs = deployment.stores.length > 0 ? spec.limits.settleMs : 2 * LOOK_MS;
    await polls.learningRoutine(() => this.awaitAsleep(quietMs, () => deployment.routine.size));
    this.readyAt = context.now() - quietMs;
  }

  /** While a call is held for a race, the worker gets the time to notice a job and to work on it as far as it can. */
  letWorkerGoOn(): Promise<void> {
    this.holds.begun++;
    return this.awaitTurn().finally(() => this.holds.ended++);
  }

  private async awaitTurn(): Promise<void> {
    const { context } = this;
    const { time, events, spec } = context;
    const [firstEvent, held] = [events.length, time?.keeper.held];
    const jobCalls = () => callsIn(events.slice(firstEvent)).filter(isJobCall);
    const kindsOfCalls = () => new Set(jobCalls().map(({ label }) => label)).size;
    const hasBegunJob = () => firstJobCallIn(events, firstEvent) !== undefined;
    context.disturbed(this.turnMs + spec.limits.runMs);
    if (time === undefined) await this.awaitAsleep(Math.max(this.turnMs, 1), kindsOfCalls, hasBegunJob);
    else await time.keeper.wait(this.turnMs, held);
    for (let known = -1; known < kindsOfCalls() && !context.signal.aborted; ) {
      known = kindsOfCalls();
      await (time?.keeper.wait(spec.limits.settleMs, held) ?? this.awaitAsleep(spec.limits.settleMs, kindsOfCalls));
    }
  }

  /**
   * Waits until the effects that were promised are there and the program is idle, or until the worker's time is over. Its calls
   * get faults meanwhile. `afterWait` restarts a server that has ended, and delivers webhooks.
   */
  async finish(read: ReadHistory, afterWait: () => Promise<unknown> = async () => {}): Promise<void> {
    const { context } = this;
    if (context.spec.worker === undefined) return;
    this.firstWaitAt ??= context.now();
    await context.inBackground(async () => {
      for (let isFirst = true; ; isFirst = false) {
        if (!isFirst || this.hasProgressed()) await this.awaitIdle(afterWait);
        this.hasProgressed();
        const waitedMs = context.now() - this.progress.at;
        const isBehind = await this.isBehind(read);
        const isCallHeld = this.holds.begun > this.holds.ended;
        if (isCallHeld || this.hasProgressed(false) || (isBehind && this.mayPollForNextStep)) continue;
        if (waitedMs >= (isBehind ? this.patienceMs : this.graceMs)) return isBehind ? this.noteWait() : undefined;
      }
    });
  }

  /** The time in which a worker that polls looks at its queue at least once. */
  private get turnMs(): number {
    return TURN * (this.context.root?.pollMs ?? 0);
  }

  /** A job may queue another one. So after each new kind of call, a worker that polls gets one more turn. */
  private get mayPollForNextStep(): boolean {
    const { context } = this;
    const turnMs = context.isFaultless ? TURN * this.pollMs : this.turnMs;
    return context.now() - this.latestNewPlaceAt < turnMs;
  }

  /** The run without faults must find out how slow the worker is, so it waits longer, unless the file says how long. */
  private get patienceMs(): number {
    const { spec, isFaultless, time, isHurried } = this.context;
    const { repairMs, runMs } = spec.limits;
    if (!isFaultless || isHurried || this.hasBegunJob) return repairMs + this.turnMs + this.nextBackoffMs;
    if (time !== undefined) return jobsOf(spec).length > 0 ? repairMs : Math.max(repairMs, time.length);
    return spec.written?.limits?.repairMs ?? Math.max(repairMs, runMs);
  }

  /** Although nothing is missing, a job may come again after a fault, and do its work twice. */
  private get graceMs(): number {
    const { faults, spec, schedule } = this.context;
    if (faults.injectedCount < Math.min(1, schedule.length)) return this.turnMs;
    const last = this.lastProviderCall;
    if (last !== undefined && isInOutage(last)) return this.patienceMs;
    if (this.mayComeBackLate) return this.patienceMs;
    const mayRetry = last !== undefined && isUnclear(last);
    return Math.min(this.patienceMs, this.turnMs + (mayRetry ? RETRY_SETTLES * spec.limits.settleMs : 0));
  }

  /** The file says how long a lease or a backoff may be, and no provider has responded to the worker since the last fault. */
  private get mayComeBackLate(): boolean {
    const { spec, time, events } = this.context;
    if (time !== undefined || spec.written?.limits?.repairMs === undefined || !hasFaultAtWorker(events)) return false;
    const last = this.lastProviderCall;
    if (last === undefined) return true;
    return isUnclear(last) || events.indexOf(last) < events.findLastIndex(isFault);
  }

  /** During an outage, each pause of a worker may be several times as long as the one before. */
  private get nextBackoffMs(): number {
    const last = this.lastProviderCall;
    return last !== undefined && isInOutage(last) ? BACKOFF_GROWTH * this.progress.gapMs : 0;
  }

  private get lastProviderCall(): CallEvent | undefined {
    return callsIn(this.context.events).findLast((call) => call.worker !== undefined && isTellingProviderCall(call));
  }

  private get hasBegunJob(): boolean {
    return firstJobCallIn(this.context.events) !== undefined;
  }

  /** Whether something has happened since the last time that was noted. The end of a hold counts too. */
  private hasProgressed(isNoted = true): boolean {
    const count = this.context.events.filter(isProgress).length + this.holds.ended;
    const hasProgressed = count !== this.progress.count;
    const now = this.context.now();
    if (hasProgressed && isNoted)
      this.progress = { count, at: now, gapMs: this.progress.count < 0 ? 0 : now - this.progress.at };
    return hasProgressed;
  }

  /** Under a clock the waits grow, so that a worker that polls once an hour is soon reached. */
  private async awaitIdle(afterWait: () => Promise<unknown>): Promise<void> {
    const { context } = this;
    const waitedMs = context.now() - this.progress.at;
    await awaitQuiet(context, context.time === undefined ? 0 : waitedMs / 2);
    if (context.time === undefined && (await this.awaitAsleep(LOOK_MS, () => 0))) await awaitQuiet(context);
    await afterWait();
  }

  /** Waits until the worker has not computed, and `count` has not changed, for so long. Returns whether it has computed for a while. */
  private async awaitAsleep(quietMs: number, count: () => number, isOver = () => false): Promise<boolean> {
    const { workers, pause, watchdog, spec } = this.context;
    let [known, asleepMs, busyLooks, hasComputed] = [count(), 0, 0, false];
    for (
      let waitedMs = 0;
      asleepMs < quietMs && waitedMs < spec.limits.runMs + quietMs && !isOver();
      waitedMs += LOOK_MS
    ) {
      await pause(LOOK_MS);
      watchdog.throwIfHalted();
      /** A worker that polls often is caught at it now and then, so only two such looks in a row count. */
      busyLooks = workers.isBusy ? busyLooks + 1 : 0;
      if (busyLooks > 1 || count() !== known) asleepMs = 0;
      else if (busyLooks === 0) asleepMs += LOOK_MS;
      hasComputed ||= busyLooks > 1;
      known = count();
    }
    return hasComputed;
  }

  /** Whether the checker would miss something if the run ended here. A query may fail until the job has made what it reads. */
  private async isBehind(read: ReadHistory): Promise<boolean> {
    const { spec, faults, log } = this.context;
    try {
      const recorded = await log.aside('query', faults.duringQuery(read));
      const { violations, consequences } = check(spec, this.context.history(recorded));
      const all = [...violations, ...consequences];
      return all.some(mayBeUnfinished) && !all.some(({ rule }) => rule === 'EFFECT-WORKS');
    } catch (error) {
      if (error instanceof CouldNotRun) return this.context.now() - this.progress.at < spec.limits.repairMs;
      throw error;
    }
  }

  private noteWait(): void {
    const { log, time, spec, events } = this.context;
    const isNoted = events.some((event) => event.type === 'note' && event.isEndOfWait);
    if (time !== undefined || isNoted) return;
    const text = `waits ${spec.limits.repairMs} ms (limits.repairMs) for a repair`;
    log.record({ type: 'note', kind: 'other', party: CLIENT, text, isEndOfWait: true });
  }
}

const isInOutage = ({ fault }: CallEvent): boolean => fault !== null && faultNamed(fault).lasts === true;
