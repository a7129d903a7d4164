/**
 * Implements the long waits of a run, in which a worker, or the server itself, works without a request. The harness knows no queue library, so it
 * cannot ask whether jobs are left. The drivers wait for three things:
 * - the effects that the responses so far have promised (`awaitPromisedEffects`), for which this class asks the checker what is still missing;
 * - some turns of the program before the client's next step (`waitBeforeRequest`), where a *turn* ends when the program becomes idle after a change;
 * - the horizon at the end (`passHorizon`). The *near* horizon is its first part, in which retries are expected.
 *
 * While `context.defersBackgroundWork`, the client is to send its next action before the background work is done, so the waits for that work are skipped.
 * `context.time` is set only if the file has `clock`. The gap `last` is the longest wait, whatever the number of turns. A wait's `shown` says whether the
 * history shows all steps of the clock, or (`before news`) only those after which the program made progress.
 */

import { horizonOf, nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { type ClockStepSize, durationAsText } from '../../../conformance/harness/effects-file/lengths.ts';
import { hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { CLIENT, callsIn, changesIn, isFault, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { mayBeRepairedLater, mayBeWorkInProgress, type Violation } from '../check/check.ts';
import { latestOperationOnlyQueues } from '../check/queued-jobs.ts';
import { scheduledJobsOf } from '../clock/jobs.ts';
import { WorkTurnCounter } from '../clock/turns.ts';
import type { WaitOptions, WaitProgress } from '../clock/wait-progress.ts';
import { repairTimeOf } from '../file/queries.ts';
import { clientWaitBefore, isSentDuringPreviousWork } from '../history/gaps.ts';
import { firstJobCallIn, hasFaultAtWorker } from '../history/jobs.ts';
import { PermanentFailureWatch } from './permanent-failure.ts';
import { type DriverObserver, readRecordsDuringRun, violationsAt, violationsWithoutRecords } from './readings.ts';
import { RecordWatch } from './record-watch.ts';
import type { RunContext } from './run-context.ts';
import { deliverLateCalls } from './settling.ts';
import { waitUntilOnlyPolling } from './short-waits.ts';

/**
 * In real time, a file that `finality learn` has drafted may be wrong about an effect. So the wait is this short, unless a response has announced a
 * job.
 */
const TIMEOUT_WITH_DRAFT_FILE_MS = 3_000;

/** Whether no wait can repair this violation. */
const isFinal = ({ rule }: Violation): boolean => rule === 'EFFECT-WORKS' || rule === 'SAGA-DOUBLE';

export class BackgroundWork {
  private readonly context: RunContext;
  private readonly observer: DriverObserver;
  /** How far the run had got at the end of the latest wait for promises. */
  private awaitedProgress = -1;
  /** True if the latest wait has timed out with a violation left. */
  private hasWaitedInVain = false;
  private readonly permanentFailure: PermanentFailureWatch;

  constructor(context: RunContext, observer: DriverObserver) {
    this.context = context;
    this.observer = observer;
    this.permanentFailure = new PermanentFailureWatch(context, observer);
  }

  /** Waits until the effects that were promised are there, and the program has settled. Its calls get faults meanwhile. */
  async awaitPromisedEffects(): Promise<void> {
    const { context } = this;
    if (context.defersBackgroundWork) return;
    context.races.resumeWorker();
    context.provider.pages.letCustomersPay();
    const hasNothingHappened = this.progress + context.supervisor.restarts === this.awaitedProgress;
    if (hasNothingHappened) return;
    await this.awaitEndOf(mayBeWorkInProgress, () => this.timeoutMs);
    this.awaitedProgress =
      this.observer.isProgramWaitingForHarness() || context.defersBackgroundWork
        ? -1
        : this.progress + context.supervisor.restarts;
  }

  /** Lets the client wait for as many turns as `context.gaps` says, before a request of this action or resource. */
  async waitBeforeRequest(name: string): Promise<void> {
    const { context, observer } = this;
    const gap = clientWaitBefore(name, context.gaps);
    if (gap === 0 || isSentDuringPreviousWork(gap) || context.defersBackgroundWork) return;
    const turns = new WorkTurnCounter(context.deployment.dir);
    const isOver = () => gap !== 'last' && turns.count >= gap;
    const atRest = async (waitProgress: WaitProgress) => {
      turns.hasEnded(waitProgress);
      await observer.ensureRunningAndDeliver();
    };
    /** A hold may expire in the gap, and this reading shows whether it was there. */
    const reading = await readRecordsDuringRun(context, observer);
    if (!(reading instanceof CouldNotRun)) observer.addSnapshot({ ...reading, moment: 'before-clock' });
    turns.ignoreFilesSoFar();
    await this.advance({ mostMs: this.longestGapMs, atRest, isOver }, { awaitsJob: true });
    if (gap !== 'last' && !isOver()) context.isGapTooLong = true;
    await waitUntilOnlyPolling(context);
  }

  /** Waits for the fault of the schedule, which may be at a job that a timer has yet to begin. */
  async awaitScheduledFault(): Promise<void> {
    const { faults } = this.context;
    await this.advance({ mostMs: this.longestGapMs, isOver: () => faults.injectedCount > 0 }, { awaitsJob: true });
  }

  /** A step of `given` may begin a saga of its own, as when a new customer gets an account at another service. */
  async awaitWorkOfSetup(): Promise<void> {
    const { spec, scheduler, deployment } = this.context;
    if (spec.given.length === 0) return;
    const mayGoOnLater = scheduler.isVirtual && deployment.routineCalls.size > 0;
    const calmMs = mayGoOnLater ? repairTimeOf(spec) : spec.limits.settleMs;
    await this.advance({ endsAfterQuietMs: calmMs, mostMs: nearHorizonOf(spec) });
  }

  /** Lets the client's long pause before a retry pass. */
  async letTimePass(ms: number): Promise<void> {
    const { context, observer } = this;
    const { time, scheduler, watchdog } = context;
    const hooks = { atRest: () => observer.ensureRunningAndDeliver(), grain: this.grainFor(false) };
    if (context.defersBackgroundWork) context.resumeBackgroundWork();
    watchdog.stopTimeLimit();
    await context.inBackground<unknown>(() =>
      time === undefined ? scheduler.advance({ ...hooks, mostMs: ms, shown: 'always' }) : time.pass(ms, hooks),
    );
    watchdog.throwIfHalted();
  }

  /** Lets the time at the end of a run pass, and lets the late calls arrive. */
  async passHorizon(): Promise<void> {
    const { context } = this;
    const { time, spec, events } = context;
    if (time === undefined) {
      await this.passNearHorizon();
      const eventCount = events.length;
      await deliverLateCalls(context);
      if (events.length > eventCount) await this.passNearHorizon();
    } else {
      await deliverLateCalls(context);
      /** This reading tells what a restart has changed from what the timers will change. */
      await context.tracer?.readRecordIfSafe();
      const watch = new RecordWatch(context, this.observer);
      context.watchdog.stopTimeLimit();
      await context.inBackground(() =>
        time.passHorizonWithJobs(horizonOf(spec), { ...this.hooksOf(watch), grain: this.grainFor(false) }),
      );
      await context.faults.within(null, () => waitUntilOnlyPolling(context));
    }
    /** The horizon may end in the middle of a periodic job. So a run that is to confirm a failure lets such a job end. */
    if (context.scheduler.isVirtual && context.grain !== 'coarse')
      await context.faults.within(null, () => this.advanceWhile(mayBeRepairedLater, () => repairTimeOf(spec)));
  }

  /** Lets the program do all that it will do by itself. After a fault, the horizon passes anew. */
  async passNearHorizon(): Promise<void> {
    const { context } = this;
    if (!context.scheduler.isVirtual) return this.awaitInRealTime();
    const mostMs = nearHorizonOf(context.spec);
    for (let faults = -1; faults < this.faultCount;) {
      faults = this.faultCount;
      const isOver = () => this.faultCount > faults;
      await this.advance({ mostMs, isOver, ...this.hooksOf(new RecordWatch(context, this.observer)) });
    }
  }

  private hooksOf(watch: RecordWatch): Pick<WaitOptions, 'atRest' | 'nextStopMs'> {
    return {
      nextStopMs: () => watch.dueAtMs,
      atRest: async (waitProgress) => {
        await this.observer.ensureRunningAndDeliver();
        await watch.atRest(waitProgress);
        await this.permanentFailure.atRest();
      },
    };
  }

  /**
   * Without a virtual clock each wait slows the search, so the horizon passes only if something may come: a job that was announced, a fault of the
   * schedule, the retry after a fault in the background, or the repair of a violation.
   */
  private async awaitInRealTime(): Promise<void> {
    const { context, observer } = this;
    const { spec, events, faults, schedule } = context;
    const { repairMs, runMs } = spec.limits;
    const atRest = () => observer.ensureRunningAndDeliver();
    const background = () => callsIn(events).filter(({ phase }) => phase === 'background');
    const awaitsFirstJob = () =>
      context.isFaultless &&
      hasWorker(spec) &&
      latestOperationOnlyQueues(context.history(observer.recorded())) &&
      firstJobCallIn(events) === undefined;
    const awaitsFault = () => faults.injectedCount === 0 && schedule.length > 0;
    if (!this.hasWaitedInVain && (awaitsFirstJob() || awaitsFault())) {
      await this.advance({
        mostMs: Math.max(repairMs, runMs),
        atRest,
        isOver: () => !awaitsFirstJob() && !awaitsFault(),
      });
      await waitUntilOnlyPolling(context);
    }
    if (this.hasWaitedInVain) return;
    if (hasFaultAtWorker(events) || background().some(({ fault }) => fault !== null))
      await this.advance({ mostMs: repairMs, atRest });
    else if (context.root?.hasBackground === true) {
      /** A sum is balanced before its saga has begun too, so that gets twice the time that it took to begin without faults. */
      const calmMs = spec.limits.settleMs + 2 * (context.root.jobTimes?.pickupMs ?? 0);
      await this.advance({ mostMs: repairMs, endsAfterQuietMs: calmMs, atRest });
    }
    /** Any server may have a timer that has not fired yet. Only after a power cut is a missing write taken for lost at once. */
    const mayHaveTimer = spec.server !== undefined && context.deployment.machine === undefined;
    if (mayHaveTimer) await this.awaitEndOf(mayBeWorkInProgress, () => this.timeoutMs);
    if (!this.hasWaitedInVain) await this.awaitEndOf(mayBeRepairedLater, () => repairMs);
  }

  /** Waits until the program has settled, and the checker finds no such violation. A job that has made an effect may still meet a fault. */
  private async awaitEndOf(isAwaited: (violation: Violation) => boolean, timeoutMs: () => number): Promise<void> {
    await waitUntilOnlyPolling(this.context);
    for (let progress = -1; progress < this.progress;) {
      const waited = await this.advanceWhile(isAwaited, timeoutMs);
      this.hasWaitedInVain = waited === 'in vain';
      if (waited === 'in vain') this.noteWaitInVain(timeoutMs());
      if (waited !== 'until it was repaired') return;
      progress = this.progress;
      await waitUntilOnlyPolling(this.context);
    }
  }

  /**
   * Lets time pass while the checker finds such a violation, and says how long it waited. The timeout begins anew after each fault, and after each
   * effect that was missing.
   */
  private async advanceWhile(
    isAwaited: (violation: Violation) => boolean,
    timeoutMs: () => number,
  ): Promise<'not at all' | 'until it was repaired' | 'in vain'> {
    const { context, observer } = this;
    let isBehind = await context.inBackground(() =>
      observer.ensureRunningAndDeliver().then(() => this.isBehind(isAwaited)),
    );
    if (!isBehind) return 'not at all';
    for (let progress = -1; isBehind && progress < this.progress;) {
      progress = this.progress;
      const turns = new WorkTurnCounter(context.deployment.dir);
      /** A change in the program's memory makes no turn, so the records are also read whenever the time has doubled. */
      let readAtMs = context.spec.limits.settleMs;
      const atRest = async (waitProgress: WaitProgress) => {
        await observer.ensureRunningAndDeliver();
        const hasChanged = turns.hasEnded(waitProgress) || this.progress > progress;
        if (!hasChanged && waitProgress.passedMs < Math.min(readAtMs, waitProgress.wait.mostMs)) return;
        readAtMs = 2 * waitProgress.passedMs + 1;
        isBehind = await this.isBehind(isAwaited);
        turns.ignoreFilesSoFar();
      };
      const isOver = () => !isBehind || this.progress > progress;
      await this.advance({ mostMs: timeoutMs(), atRest, isOver }, { awaitsJob: true });
    }
    return isBehind ? 'in vain' : 'until it was repaired';
  }

  /** Whether the checker finds an awaited violation at this moment, and waiting may still help. */
  private async isBehind(isAwaited: (violation: Violation) => boolean): Promise<boolean> {
    const { context, observer } = this;
    if (observer.isProgramWaitingForHarness() || context.defersBackgroundWork) return false;
    const awaitsSums = isAwaited === mayBeRepairedLater && context.spec.always.some(({ terms }) => terms !== undefined);
    const reading = await readRecordsDuringRun(context, observer, awaitsSums ? 'end' : 'idle');
    if (reading instanceof CouldNotRun) return !violationsWithoutRecords(context, observer).some(isFinal);
    observer.addSnapshot({ ...reading, moment: 'before-clock' });
    /** Without a worker, `pending` may promise nothing after a fault. Until then it does, since nothing else can stop the work. */
    const countsPendingAsDone = !hasWorker(context.spec) && context.faults.injectedCount === 0;
    const hasPrepared = await context.deployment.hasUndecidedTransaction();
    const violations = violationsAt(reading, context, observer, { countsPendingAsDone, hasPrepared });
    return violations.some(isAwaited) && !violations.some(isFinal);
  }

  /**
   * Returns the size of the clock's steps. A job may need many wakes of its process, and a race is timed by when the job began, so the steps for a
   * job are not coarse.
   */
  private grainFor(awaitsJob: boolean): ClockStepSize {
    const { grain, spec } = this.context;
    return grain === 'coarse' && (awaitsJob || hasWorker(spec)) ? 'medium' : grain;
  }

  /** Runs one wait of the scheduler, during which the program's calls count as background work. */
  private async advance(wait: WaitOptions, { awaitsJob = false } = {}): Promise<void> {
    const { context } = this;
    const grain = this.grainFor(awaitsJob);
    const shown = context.time === undefined ? 'before news' : 'always';
    context.watchdog.stopTimeLimit();
    await context.inBackground(() => context.scheduler.advance({ ...wait, grain, shown }));
    context.watchdog.throwIfHalted();
  }

  /** How long a promised effect is waited for. */
  private get timeoutMs(): number {
    const { spec, time, faults, scheduler } = this.context;
    if (!scheduler.isVirtual) {
      const mayBeWrongGuess =
        spec.isDraft === true && !latestOperationOnlyQueues(this.context.history(this.observer.recorded()));
      return mayBeWrongGuess ? TIMEOUT_WITH_DRAFT_FILE_MS : Math.max(spec.limits.repairMs, spec.limits.runMs);
    }
    if (time === undefined) return horizonOf(spec);
    /** The scheduled jobs run only in the horizon of `clock`. They must not miss their scheduled time, and no key may expire before. */
    if (scheduledJobsOf(spec).length > 0) return spec.limits.repairMs;
    return faults.injectedCount === 0 ? horizonOf(spec) : nearHorizonOf(spec);
  }

  private get longestGapMs(): number {
    const { spec, scheduler } = this.context;
    return scheduler.isVirtual ? nearHorizonOf(spec) : spec.limits.repairMs;
  }

  private get faultCount(): number {
    const { log, faults } = this.context;
    return faults.injectedCount + callsIn(log.significantEvents).filter(isFault).length;
  }

  /** Grows with each fault and each request, and when an effect of an order gets a new state at its provider. */
  private get progress(): number {
    const { significantEvents: landmarks } = this.context.log;
    const states = new Set(landmarks.flatMap(changesIn).map(({ effect, subject, to }) => `${effect} ${subject} ${to}`));
    const requests = callsIn(landmarks).filter(({ to }) => to === PROGRAM);
    return this.faultCount + states.size + requests.length;
  }

  /** Tells the reader of a failure that the harness has waited in vain. Under `clock`, its steps show that. */
  private noteWaitInVain(ms: number): void {
    const { log, time, events } = this.context;
    const isNoted = events.some((event) => event.type === 'note' && event.isEndOfWait);
    if (time !== undefined || isNoted) return;
    log.record({
      type: 'note',
      kind: 'other',
      party: CLIENT,
      text: `waits ${durationAsText(ms)} for a repair`,
      isEndOfWait: true,
    });
  }
}
