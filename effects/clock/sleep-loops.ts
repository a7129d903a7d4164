/**
 * A step of the clock that goes past a timer makes it fire once in place of many times. That does no harm to a poller, but a program
 * that counts its sleeps, as in "twenty times three seconds", never gets to the end. Not every tick of every run can be played, so
 * this file chooses the sleeps that are *followed*, which no step goes past:
 * - After a fault, those of a length that the idle program does not have.
 * - In an `exact` run, also those of the idle program. Such a run confirms a failure that more time might have mended.
 */

import { nearHorizonOf } from '../file/horizon.ts';
import { type Grain, SECOND } from '../file/lengths.ts';
import type { Spec } from '../file/spec.ts';

/** A sleep of a thread of the program. */
export interface Timer {
  readonly dueInMs: number;
  readonly lengthMs: number;
}

export interface Sleeping {
  readonly spec: Spec;
  readonly grain: Grain;
  readonly faults: { readonly injectedCount: number; readonly firstTriedAt: number };
  readonly root: { readonly idleSleepsMs?: readonly number[] | undefined } | undefined;
  readonly time: { readonly jumpMs: number | undefined } | undefined;
}

/** How many steps of one run may be shortened. Those of an exact run last for a horizon of sleeps of 100 ms. */
const [MAX_STEPS, MAX_EXACT_STEPS] = [400, 6_500];
/** Runtimes sleep for less than the first in the middle of their work, and pollers for less than the second. */
const [SHORTEST_NEW_MS, SHORTEST_IDLE_MS] = [50, 300];

/** A length is measured when the harness first sees the sleep, which is a little after its beginning. */
const areAlike = (oneMs: number, otherMs: number): boolean => Math.abs(oneMs - otherMs) <= Math.max(100, otherMs / 8);

export class SleepLoops {
  readonly skippedLengthsMs: number[] = [];
  /** Set if the steps were used up: the time after the fault for which the sleeps were followed. */
  coveredMs: number | undefined;
  private readonly run: Sleeping;
  private shortenedSteps = 0;
  private knownFaults = 0;
  private sinceFaultMs = 0;

  constructor(run: Sleeping) {
    this.run = run;
  }

  /** The step to take in place of `wantedMs`. */
  step(wantedMs: number, timers: readonly Timer[]): number {
    const { faults, grain, root } = this.run;
    if (faults.injectedCount > this.knownFaults) [this.knownFaults, this.sinceFaultMs] = [faults.injectedCount, 0];
    /** A sleep that ends a little late has not lost a round. */
    const skipped = timers.filter(({ dueInMs, lengthMs }) => wantedMs > dueInMs + lengthMs / 8);
    if (root === undefined) for (const timer of skipped) this.learn(timer);

    const followed = skipped.filter((timer) => this.isFollowed(timer));
    const isAffordable = this.shortenedSteps < (grain === 'exact' ? MAX_EXACT_STEPS : MAX_STEPS);
    if (followed.length > 0) this.shortenedSteps++;
    if (followed.length > 0 && !isAffordable) this.coveredMs ??= roundedDown(this.sinceFaultMs);
    const ms = isAffordable ? Math.min(wantedMs, ...followed.map(({ dueInMs }) => dueInMs)) : wantedMs;
    if (faults.firstTriedAt < Infinity) this.sinceFaultMs += ms;
    return ms;
  }

  private learn({ lengthMs }: Timer): void {
    if (!this.skippedLengthsMs.some((known) => areAlike(lengthMs, known)))
      this.skippedLengthsMs.push(Math.round(lengthMs));
  }

  /** The fault `time-passes` has its own search for the size of its steps. */
  private isFollowed({ lengthMs }: Timer): boolean {
    const { spec, faults, grain, root, time } = this.run;
    const hasBegun = grain === 'exact' ? faults.firstTriedAt < Infinity : faults.injectedCount > 0;
    if (!hasBegun || time?.jumpMs !== undefined || this.sinceFaultMs >= nearHorizonOf(spec)) return false;
    const isIdle = root?.idleSleepsMs?.some((idleMs) => areAlike(lengthMs, idleMs)) ?? true;
    return isIdle ? grain === 'exact' && lengthMs >= SHORTEST_IDLE_MS : lengthMs >= SHORTEST_NEW_MS;
  }
}

/** So coarse that the speed of the machine hardly shows in a report. */
const roundedDown = (ms: number): number =>
  ([300, 120, 60, 10].find((seconds) => seconds * SECOND <= ms) ?? 1) * SECOND;
