/**
 * A step of the clock that goes past a timer makes it fire once in place of many times. That does no harm to a poller, but a program
 * that counts its sleeps, as in "twenty times three seconds", never gets to the end. It would take too long to simulate every tick of every run, so
 * this file chooses the sleeps that are *followed*, which no step goes past:
 * - After a fault, those of a length that the idle program does not have, and those that are so long that they take few steps.
 * - In an `exact` run, also the short ones of the idle program. Such a run confirms a failure that more time might have repaired.
 *
 * During the jump of `time-passes`, only an exact run follows any, and only for the length of a horizon.
 */

import type { ThreadTimer } from '../../../conformance/harness/clock/followers.ts';
import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { type ClockStepSize, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';

export interface SleepLoopsContext {
  readonly spec: Spec;
  /** The size of the clock's steps. The search takes `coarse` ones, and confirms a failure in `exact` ones. */
  readonly grain: ClockStepSize;
  /** `firstTriedAt` is infinite until the run begins to offer faults. */
  readonly faults: { readonly injectedCount: number; readonly firstTriedAt: number };
  /** What the run without faults has found. It is undefined during that run itself. */
  readonly root: { readonly idleSleepsMs?: readonly number[] | undefined } | undefined;
  readonly time: { readonly isJumping: boolean } | undefined;
}

/** At most this many steps of one run are shortened. The steps of an exact run are enough for sleeps of 100 ms throughout the horizon. */
const [MAX_STEPS, MAX_EXACT_STEPS] = [400, 6_500];
/**
 * Shorter sleeps are not followed. Runtimes sleep for less than `SHORTEST_NEW_MS` in the middle of their work, and pollers for less than
 * `SHORTEST_IDLE_MS`.
 */
const [SHORTEST_NEW_MS, SHORTEST_IDLE_MS] = [50, 300];
/** A sleep is cheap to follow if at most this many of it fill the horizon. The HTTP server of Node wakes 20 times in ten minutes. */
const FEW_ROUNDS = 24;
/** More very short sleeps in a row than this are a poll. */
const MAX_REMNANTS = 3;

/** A length is measured when the harness first sees the sleep, which is a little after its beginning. */
const areAlike = (oneMs: number, otherMs: number): boolean => Math.abs(oneMs - otherMs) <= Math.max(100, otherMs / 8);

/**
 * A thread that ends up in long sleeps has no loop of shorter ones. Those came from timers that fire once, such as the one that closes
 * an unused connection, and must not hide a new loop of the same length.
 */
function withoutOneTimeSleeps(lengthsMs: readonly number[]): readonly number[] {
  const finalMs = Math.min(...lengthsMs.slice(-2));
  return lengthsMs.filter((ms) => ms >= finalMs || areAlike(ms, finalMs));
}

/** Learns from the run without faults which sleeps the idle program keeps repeating. */
class IdleSleeps {
  /** For each thread, the lengths of its sleeps that were skipped, in their order. */
  private readonly skippedByThread = new Map<number, number[]>();
  /** The threads that still had a timer in the last of the long steps, at the end of the horizon. */
  private threadsWithTimerAtEnd: readonly number[] = [];
  private longestStepMs = 0;

  get lengthsMs(): number[] {
    const distinct: number[] = [];
    for (const ms of this.threadsWithTimerAtEnd.flatMap((tid) =>
      withoutOneTimeSleeps(this.skippedByThread.get(tid) ?? []),
    ))
      if (!distinct.some((known) => areAlike(ms, known))) distinct.push(Math.round(ms));
    return distinct;
  }

  learn(stepMs: number, timers: readonly ThreadTimer[], skipped: readonly ThreadTimer[]): void {
    for (const { tid, lengthMs } of skipped)
      this.skippedByThread.set(tid, [...(this.skippedByThread.get(tid) ?? []), lengthMs]);
    this.longestStepMs = Math.max(this.longestStepMs, stepMs);
    if (stepMs >= this.longestStepMs / 2) this.threadsWithTimerAtEnd = timers.map(({ tid }) => tid);
  }
}

export class SleepLoops {
  /** Set if the steps were used up: the time after the fault for which the sleeps were followed. */
  coveredMs: number | undefined;
  /** Set once the run has failed in a way that no wait can repair: the ids of those cases. No further sleep is followed then. */
  lostCases: readonly string[] | undefined;
  private readonly run: SleepLoopsContext;
  private readonly idle = new IdleSleeps();
  /** For each thread that is being followed, how many more of its remnants are. */
  private readonly remnantsLeft = new Map<number, number>();
  private shortenedSteps = 0;
  private knownFaults = 0;
  private sinceFaultMs = 0;
  private jumpedMs = 0;

  constructor(run: SleepLoopsContext) {
    this.run = run;
  }

  /** The lengths of the sleeps that the idle program keeps repeating. Only the run without faults measures them. */
  get skippedLengthsMs(): number[] {
    return this.idle.lengthsMs;
  }

  /** Returns the step to take in place of `wantedMs`. It is shorter if a followed sleep ends sooner. */
  step(wantedMs: number, timers: readonly ThreadTimer[]): number {
    const { faults, grain, root, time } = this.run;
    if (faults.injectedCount > this.knownFaults) [this.knownFaults, this.sinceFaultMs] = [faults.injectedCount, 0];
    /** A sleep that ends a little late has not lost a round. */
    const skipped = timers.filter(({ dueInMs, lengthMs }) => wantedMs > dueInMs + lengthMs / 8);
    if (root === undefined) this.idle.learn(wantedMs, timers, skipped);
    if (time?.isJumping === true) return this.stepInJump(wantedMs, skipped);

    const followed = skipped.filter((timer) => this.isFollowed(timer) || this.isRemnant(timer));
    for (const timer of timers) this.countRemnants(timer);
    const isAffordable = this.shortenedSteps < (grain === 'exact' ? MAX_EXACT_STEPS : MAX_STEPS);
    if (followed.length > 0) this.shortenedSteps++;
    if (followed.length > 0 && !isAffordable) this.coveredMs ??= roundedDown(this.sinceFaultMs);
    const ms = isAffordable ? Math.min(wantedMs, ...followed.map(({ dueInMs }) => dueInMs)) : wantedMs;
    if (faults.firstTriedAt < Infinity) this.sinceFaultMs += ms;
    return ms;
  }

  private stepInJump(wantedMs: number, skipped: readonly ThreadTimer[]): number {
    const isExact = this.run.grain === 'exact' && this.jumpedMs < nearHorizonOf(this.run.spec);
    const followed = skipped.filter(({ lengthMs }) => isExact && lengthMs >= SHORTEST_IDLE_MS);
    const ms = Math.min(wantedMs, ...followed.map(({ dueInMs }) => dueInMs));
    this.jumpedMs += Math.max(1, ms);
    this.sinceFaultMs = 0;
    return ms;
  }

  /**
   * An event loop sleeps until the first of its timers. If two of them are almost due together, the sleep between them is a *remnant*,
   * which is very short and hides the next round of a loop.
   */
  private isRemnant({ tid, lengthMs }: ThreadTimer): boolean {
    return lengthMs < SHORTEST_NEW_MS && (this.remnantsLeft.get(tid) ?? 0) > 0;
  }

  private countRemnants(timer: ThreadTimer): void {
    const left = this.isRemnant(timer) ? (this.remnantsLeft.get(timer.tid) ?? 0) - 1 : 0;
    this.remnantsLeft.set(timer.tid, this.isFollowed(timer) ? MAX_REMNANTS : left);
  }

  private isFollowed({ lengthMs }: ThreadTimer): boolean {
    const { spec, faults, grain, root } = this.run;
    const horizonMs = nearHorizonOf(spec);
    const hasBegun = grain === 'exact' ? faults.firstTriedAt < Infinity : faults.injectedCount > 0;
    if (!hasBegun || this.lostCases !== undefined || this.sinceFaultMs >= horizonMs) return false;
    const isIdle = root?.idleSleepsMs?.some((idleMs) => areAlike(lengthMs, idleMs)) ?? true;
    if (!isIdle) return lengthMs >= SHORTEST_NEW_MS;
    return lengthMs >= (grain === 'exact' ? SHORTEST_IDLE_MS : horizonMs / FEW_ROUNDS);
  }
}

/** Rounds a time down so coarsely that the speed of the machine hardly shows in a report. */
const roundedDown = (ms: number): number =>
  ([300, 120, 60, 10].find((seconds) => seconds * SECOND <= ms) ?? 1) * SECOND;
