/**
 * Decides how long to wait for the file's worker. The harness knows no queue library, so it cannot ask whether jobs are left. It
 * only sees the worker's calls, whether its processes use the processor, and whether the checker still misses an effect.
 *
 * There are three waits: until the worker is ready (`startWorker`), while a call is held for a race (`letWorkerGoOn`), and until
 * it has done what was promised (`finish`). docs/workers.md gives their lengths. Three terms are used here:
 * - The worker's *routine* is what it sends without a job, such as polls and heartbeats.
 * - A *turn* is the time in which a worker that polls has surely looked at its queue. It is 0 for one that the queue wakes.
 * - *Progress* is a fault, a change at a provider, a request, the first retry after a fault that gets a clear response,
 *   the end of a race, or the first sign of an unseen job. `finish` counts its time from the latest one.
 */
import { CouldNotRun } from '../../io/could-not-run.ts';
import { check, type Violation } from '../check/check.ts';
import { latestRequestIn } from '../check/queued-jobs.ts';
import { jobsOf } from '../clock/jobs.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  changesIn,
  type Event,
  isFault,
  PROGRAM,
  SECOND_WORKER,
} from '../history/events.ts';
import type { History } from '../history/history.ts';
import { clearedUpFaultsIn, deliveriesIn, firstJobCallIn, hasFaultAtWorker, isJobCall } from '../history/jobs.ts';
import type { Arrival } from '../sandbox/callers.ts';
import type { ReadHistory } from './driver.ts';
import { PollInterval } from './poll-interval.ts';
import { awaitQuiet } from './quiet.ts';
import { isInOutage, mayRetry, providerCallsOfWorker } from './retries.ts';
import type { RunParts } from './run-parts.ts';
import { awaitAsleep, LOOK_MS } from './sleeping-worker.ts';
import { isJobNeededNext, requestThatPromisesJob, wasAwaitedInVain } from './undescribed-jobs.ts';
import { mayBeUnfinished, requestWithOpenPayment } from './unfinished-work.ts';
import type { Workers } from './workers.ts';

interface Host extends RunParts {
  readonly workers: Workers;
}

/** Times `limits.settleMs`: how long a worker has for the retry of a call whose outcome it does not know. */
const RETRY_SETTLES = 4;
/** During an outage, each pause of a worker may be so many times as long as the one before. */
const BACKOFF_GROWTH = 4;
/** A turn is a little longer than the interval of the worker's polls. */
const POLLS_PER_TURN = 1.25;

const isProgress = (event: Event): boolean =>
  isFault(event) || changesIn(event).length > 0 || (event.type === 'call' && event.to === PROGRAM);

export class QueuedWork {
  /** The actions whose response has promised a job, for which this run has waited in vain. */
  readonly awaitedInVain = new Set<string>();
  /** The action after which a wait has ended while a buyer's payment was still missing. */
  actionWithOpenPayment: string | undefined;
  private readonly context: Host;
  private readonly interval = new PollInterval();
  /** The kinds of the worker's calls that are not its routine, and when a new kind last came. All times are on the program's clock. */
  private readonly visitedPlaces = new Set<string>();
  private latestNewPlaceAt = -Infinity;
  /** How many waits of `letWorkerGoOn` have begun and ended. A call is held during each. */
  private readonly holds = { begun: 0, ended: 0 };
  /** The progress that was noted last: how much there had been in all, when it was noted, and how long after the note before. */
  private progress = { count: -1, at: 0, gapMs: 0 };
  /** The request for whose undescribed job `finish` is waiting. */
  private awaitedRequest: CallEvent | undefined;
  /** The request whose payment was still missing at the latest look. */
  private unpaidRequest: CallEvent | undefined;
  /** The awaited requests after which an invariant has turned false without any call of the worker. */
  private readonly requestsWithUnseenJob = new Set<CallEvent>();

  constructor(context: Host) {
    this.context = context;
  }

  get pollMs(): number {
    return this.interval.msIn(this.context.events);
  }

  /** Told of each call of the worker that is not its routine. */
  noteArrival({ place, label }: Arrival): void {
    const { time, events } = this.context;
    const at = this.context.now();
    /** Work that begins only in the time at the end of a run, such as an expiry, was not due earlier. So it tells nothing of the polls. */
    if (time?.isRunningOut !== true) this.interval.calls.push({ label, at, eventCount: events.length });
    if (!this.visitedPlaces.has(place)) this.latestNewPlaceAt = at;
    this.visitedPlaces.add(place);
  }

  /** Starts the worker, and waits until it is idle. What it sends until then is its routine, since no job exists yet. */
  async startWorker(): Promise<void> {
    const { context } = this;
    const { workers, polls, deployment, spec, watchdog } = context;
    if (!workers.ensureRunning()) return;
    watchdog.watch('the start of the worker', false, 2);
    /** Without a database or Redis, the harness sees no statements, so there is hardly a routine to learn. */
    const quietMs = deployment.stores.length > 0 ? spec.limits.settleMs : 2 * LOOK_MS;
    await polls.learningRoutine(() => awaitAsleep(context, quietMs, () => deployment.routine.size));
    this.interval.readyAt = context.now() - quietMs;
  }

  /** While a call is held for a race, the worker gets the time to notice a job and to work on it as far as it can. */
  letWorkerGoOn(): Promise<void> {
    this.holds.begun++;
    return this.awaitTurn().finally(() => this.holds.ended++);
  }

  /** The second instance has sent nothing yet, although the first one has shown that a worker does so without a job. */
  get isSecondWorkerStarting(): boolean {
    const { workers, deployment, events } = this.context;
    if (!workers.hasStartedSecond || callsIn(events).some(({ worker }) => worker === SECOND_WORKER)) return false;
    return deployment.routine.size > 0 || this.latePoll !== undefined;
  }

  /** An instance that sleeps at its start looks idle, but cannot take part in a race yet. */
  private async awaitSecondWorker(heldCalls: number | undefined): Promise<void> {
    const { context } = this;
    const { repairMs, settleMs, runMs } = context.spec.limits;
    const giveUpAt = context.now() + repairMs;
    while (this.isSecondWorkerStarting && context.now() < giveUpAt && !context.signal.aborted) {
      context.disturbed(runMs);
      await (context.time?.keeper.wait(settleMs, heldCalls) ?? context.pause(LOOK_MS));
    }
  }

  private async awaitTurn(): Promise<void> {
    const { context } = this;
    const { time, events, spec } = context;
    const firstEvent = events.length;
    const heldCalls = time?.keeper.held;
    const jobCalls = () => callsIn(events.slice(firstEvent)).filter(isJobCall);
    const kindsOfCalls = () => new Set(jobCalls().map(({ label }) => label)).size;
    const hasBegunJob = () => firstJobCallIn(events, firstEvent) !== undefined;
    await this.awaitSecondWorker(heldCalls);
    /** The held call must not be taken for a hang of the program. */
    context.disturbed(this.turnMs + spec.limits.runMs);

    /** First the worker gets one turn to notice the job. */
    if (time === undefined) await awaitAsleep(context, Math.max(this.turnMs, 1), kindsOfCalls, hasBegunJob);
    else await time.keeper.wait(this.turnMs, heldCalls);

    /** Then it may work until a whole wait brings no new kind of call. */
    let kindsBeforeWait = -1;
    while (kindsBeforeWait < kindsOfCalls() && !context.signal.aborted) {
      kindsBeforeWait = kindsOfCalls();
      await (time?.keeper.wait(spec.limits.settleMs, heldCalls) ??
        awaitAsleep(context, spec.limits.settleMs, kindsOfCalls));
    }
  }

  /**
   * Waits until the effects that were promised are there and the program is idle, or until the worker's time is over. Its calls
   * get faults meanwhile. `afterWait` restarts a server that has ended, and delivers webhooks.
   */
  async finish(read: ReadHistory, afterWait: () => Promise<unknown> = async () => {}): Promise<void> {
    const { context } = this;
    if (context.spec.worker === undefined) return;
    this.interval.firstWaitAt ??= context.now();
    await context.inBackground(async () => {
      /** If nothing has happened since an earlier call of `finish`, the program is still idle, and the first wait is skipped. */
      let mustWait = this.noteProgress();
      for (;;) {
        /** This is asked before the wait, so that the job of a poll that comes meanwhile gets its time too. */
        const isPollToCome = this.isLatePollToCome;
        if (mustWait) await this.awaitIdle(afterWait);
        mustWait = true;
        this.noteProgress();
        const waitedMs = context.now() - this.progress.at;
        const isBehind = await this.isBehind(read);
        const isCallHeld = this.holds.begun > this.holds.ended;
        const mayStillWork = isCallHeld || this.hasUnnotedProgress || (isBehind && this.mayPollForNextStep);
        if (mayStillWork) continue;
        const allowedMs = isBehind ? this.msForMissingWork : this.msForDuplicateWork;
        if (waitedMs < allowedMs) continue;
        if (isPollToCome && (isBehind || mayRetry(context.events)) && waitedMs < this.msForUnknownPoll) continue;
        if (isBehind) return this.noteWait();
        const hasWaited = await this.awaitSlowRetry();
        const hasFallenBehind = hasWaited && (await this.isBehind(read));
        if (!hasFallenBehind && !this.hasUnnotedProgress) return;
      }
    });
    const request = this.awaitedRequest;
    this.awaitedRequest = undefined;
    if (request?.effect && wasAwaitedInVain(request, context)) this.awaitedInVain.add(request.effect);
    if (this.unpaidRequest?.effect) this.actionWithOpenPayment = this.unpaidRequest.effect;
  }

  /** One turn, by the interval that the run without faults has measured. */
  private get turnMs(): number {
    return POLLS_PER_TURN * (this.context.root?.pollMs ?? 0);
  }

  /**
   * The statement with which a worker seems to poll, if it has slept before its first poll. That poll is then not in its routine,
   * and the run without faults has measured the sleep, which may be much shorter than the interval.
   */
  private get latePoll(): CallEvent | undefined {
    const { events } = this.context;
    if (this.turnMs === 0 || deliveriesIn(events).some(({ taken }) => taken?.isRoutine)) return undefined;
    const firstCall = firstJobCallIn(events);
    return firstCall?.isStatement === true ? firstCall : undefined;
  }

  /** Such a worker has not polled since the last fault. Under a clock, time passes until it has in any case. */
  private get isLatePollToCome(): boolean {
    const { events, time } = this.context;
    const poll = time === undefined ? this.latePoll : undefined;
    const lastFault = events.findLastIndex(isFault);
    if (poll === undefined || lastFault < 0) return false;
    return !callsIn(events.slice(lastFault + 1)).some(({ label, worker }) => worker && label === poll.label);
  }

  /** How long to wait for a poll whose interval is not known, unless the file says how long. */
  private get msForUnknownPoll(): number {
    const { written, limits } = this.context.spec;
    return written?.limits?.repairMs ?? Math.max(limits.repairMs, limits.runMs);
  }

  /** One turn for work that is missing. The run without faults knows its length once it has seen a job. */
  private get turnMsForMissingWork(): number {
    return this.context.isFaultless ? POLLS_PER_TURN * this.pollMs : this.turnMs;
  }

  /** A job may queue another one. So after each new kind of call, a worker that polls gets one more turn. */
  private get mayPollForNextStep(): boolean {
    return this.context.now() - this.latestNewPlaceAt < this.turnMsForMissingWork;
  }

  private get isMeasuringWorker(): boolean {
    return this.context.isFaultless && !this.context.isHurried && !this.hasBegunJob;
  }

  /** How long to wait after the latest progress, while an effect is missing. */
  private get msForMissingWork(): number {
    const { spec, time } = this.context;
    const { repairMs } = spec.limits;
    if (!this.isMeasuringWorker) return repairMs + this.turnMsForMissingWork + this.nextBackoffMs;
    /** The run without faults must find out how rarely the worker polls. So it waits longer, unless the file says how long. */
    if (time !== undefined) return jobsOf(spec).length > 0 ? repairMs : Math.max(repairMs, time.length);
    return this.msForUnknownPoll;
  }

  /**
   * How long to wait after the latest progress, although nothing is missing. After a fault, a job may come again and do its
   * work twice.
   */
  private get msForDuplicateWork(): number {
    const { faults, spec, schedule, events } = this.context;
    const isFaultStillToCome = schedule.length > 0 && faults.injectedCount === 0;
    if (isFaultStillToCome) return this.turnMs;
    if (isInOutage(events) || this.mayComeBackLate) return this.msForMissingWork;
    const retryMs = mayRetry(events) ? RETRY_SETTLES * spec.limits.settleMs : 0;
    return Math.min(this.msForMissingWork, this.turnMs + retryMs);
  }

  /**
   * On a busy machine a worker may still be on its way to a retry when the time for that is over. So it gets up to `limits.repairMs`
   * more, until it has neither computed nor made a new kind of call for `limits.settleMs`. A clock waits for it in any case.
   * Returns whether it has waited.
   */
  private async awaitSlowRetry(): Promise<boolean> {
    const { context } = this;
    if (context.time !== undefined || !mayRetry(context.events)) return false;
    const { settleMs, repairMs } = context.spec.limits;
    const firstEvent = context.events.length;
    const giveUpAt = context.now() + repairMs;
    const kindsOfCalls = () => new Set(callsIn(context.events.slice(firstEvent)).map(({ label }) => label)).size;
    context.disturbed(repairMs);
    await awaitAsleep(context, settleMs, kindsOfCalls, () => this.hasUnnotedProgress || context.now() >= giveUpAt);
    return true;
  }

  /**
   * Whether a job may return after its lease or backoff. That is waited for only if the file gives its length as `limits.repairMs`,
   * and the worker has a call to retry, or has not called a provider since the last fault.
   */
  private get mayComeBackLate(): boolean {
    const { spec, time, events } = this.context;
    if (time !== undefined || spec.written?.limits?.repairMs === undefined || !hasFaultAtWorker(events)) return false;
    const last = providerCallsOfWorker(events).at(-1);
    if (last === undefined) return true;
    return mayRetry(events) || events.indexOf(last) < events.findLastIndex(isFault);
  }

  /** How long the worker may pause before its next try, if it is in an outage. */
  private get nextBackoffMs(): number {
    return isInOutage(this.context.events) ? BACKOFF_GROWTH * this.progress.gapMs : 0;
  }

  private get hasBegunJob(): boolean {
    return firstJobCallIn(this.context.events) !== undefined;
  }

  private get progressCount(): number {
    const { events } = this.context;
    const inEvents = events.filter(isProgress).length + clearedUpFaultsIn(providerCallsOfWorker(events));
    return inEvents + this.holds.ended + this.requestsWithUnseenJob.size;
  }

  private get hasUnnotedProgress(): boolean {
    return this.progressCount !== this.progress.count;
  }

  /** Starts the worker's time anew if there has been progress, and returns whether there has. The first call always does so. */
  private noteProgress(): boolean {
    if (!this.hasUnnotedProgress) return false;
    const now = this.context.now();
    const isFirstNote = this.progress.count < 0;
    this.progress = { count: this.progressCount, at: now, gapMs: isFirstNote ? 0 : now - this.progress.at };
    return true;
  }

  /** Waits until the program is quiet. Under a clock the waits grow, so that a worker that polls once an hour is soon reached. */
  private async awaitIdle(afterWait: () => Promise<unknown>): Promise<void> {
    const { context } = this;
    const waitedMs = context.now() - this.progress.at;
    await awaitQuiet(context, context.time === undefined ? 0 : waitedMs / 2);
    if (context.time === undefined) {
      /** A worker that makes no call may still be computing, and may make calls afterwards. */
      const hasComputed = await awaitAsleep(context, LOOK_MS, () => 0);
      if (hasComputed) await awaitQuiet(context);
    }
    await afterWait();
  }

  /** Whether an undescribed job is still to come, or the checker would now find a violation that the worker can still repair. */
  private async isBehind(read: ReadHistory): Promise<boolean> {
    const { spec, faults, log } = this.context;
    try {
      const recorded = await log.aside('query', faults.duringQuery(read));
      const history = this.context.history(recorded);
      const { violations, consequences } = check(spec, history);
      const all = [...violations, ...consequences];
      /** A program that fails even without faults has promised nothing to wait for. */
      const hasFailedOutright = all.some(({ rule }) => rule === 'EFFECT-WORKS');
      if (hasFailedOutright) return false;
      const { context: run, isMeasuringWorker, requestsWithUnseenJob } = this;
      const wait = {
        run,
        history,
        isMeasuringWorker,
        requestsWithUnseenJob,
        mayStillOweJob: this.mayStillOweJob(history),
      };
      const unfinished = all.filter((each) => mayBeUnfinished(each, wait));
      this.unpaidRequest = requestWithOpenPayment(unfinished, wait);
      this.noteUnseenJob(unfinished);
      return unfinished.length > 0 || this.awaitsUndescribedJob(history);
    } catch (error) {
      /** A query may fail until the job has made what it reads, such as a table. */
      if (error instanceof CouldNotRun) return this.context.now() - this.progress.at < spec.limits.repairMs;
      throw error;
    }
  }

  /** An invariant that turns false in the wait for a job may show that the job is half done. The job then gets its whole time from there. */
  private noteUnseenJob(violations: readonly Violation[]): void {
    if (this.awaitedRequest === undefined || !this.isMeasuringWorker) return;
    if (violations.some(({ rule }) => rule === 'EFFECT-INVARIANT')) this.requestsWithUnseenJob.add(this.awaitedRequest);
  }

  /** The run without faults must see the first job, or the later runs would know neither its calls nor the polls. */
  private awaitsUndescribedJob(history: History): boolean {
    if (isJobNeededNext(this.context, history)) return this.mayStillOweJob(history);
    const request = this.isMeasuringWorker ? requestThatPromisesJob(this.context, history) : undefined;
    if (request === undefined || !this.mayStillOweJob(history)) return false;
    this.awaitedRequest = request;
    return true;
  }

  /**
   * Whether the worker has not had the time to see a job of the latest request and to do it. The wait must be no longer than
   * that, since holds may expire in it.
   */
  private mayStillOweJob(history: History): boolean {
    const { events, deployment, spec } = this.context;
    const request = latestRequestIn(history);
    if (request === undefined) return false;
    const firstEvent = events.indexOf(request);
    const waitedMs = this.context.now() - this.progress.at;
    const hasBegunJob = firstJobCallIn(events, firstEvent) !== undefined;
    if (hasBegunJob) return waitedMs < spec.limits.repairMs || this.mayPollForNextStep;
    const hasWorkerCalled = callsIn(events.slice(firstEvent)).some(({ worker }) => worker !== undefined);
    const isPollToCome = deployment.routine.size > 0 && !hasWorkerCalled;
    return isPollToCome || waitedMs < this.msForUnknownPoll;
  }

  /** Tells the reader of a failure that the harness has waited in vain. Under a clock, the steps of the clock show that. */
  private noteWait(): void {
    const { log, time, spec, events } = this.context;
    const isNoted = events.some((event) => event.type === 'note' && event.isEndOfWait);
    if (time !== undefined || isNoted) return;
    const text = `waits ${spec.limits.repairMs} ms (limits.repairMs) for a repair`;
    log.record({ type: 'note', kind: 'other', party: CLIENT, text, isEndOfWait: true });
  }
}
