/**
 * Implements the two ways in which time can pass for a program: on a virtual clock that the harness moves, or in real time. `scheduler.ts` uses
 * either through `TimeSource`. The program is *at rest* when all its processes only wait.
 *
 * `Followers` tracks the processes on the virtual clock, and their timers. The `Fence` keeps the program away from data outside the test while the
 * clock is ahead, since a clean-up job might take that data for old and delete it.
 */
import type { Followers, ThreadTimer } from '../../../conformance/harness/clock/followers.ts';
import type { Fence } from '../../../conformance/harness/fence/fence.ts';
import { RISK_OF_LONG_SKIPS, verdictBehindFence } from '../../../conformance/harness/fence/verdicts.ts';

export interface TimeSource {
  readonly isVirtual: boolean;
  /** In how many ms the first timer of the program is due, as of the last rest. */
  readonly nextTimerMs: number;
  readonly timers: readonly ThreadTimer[];
  /** The most that one step can let pass. */
  readonly longestStepMs: number;
  /** Why no time can pass in this way, as far as that is known by now. */
  readonly whyNot: string | undefined;
  /** Resolves when the program is at rest. False if it was still at work when `isOver` said so. */
  rest(isOver: () => boolean): Promise<boolean>;
  step(ms: number): Promise<void> | undefined;
}

export const REMEDY_FOR_FENCE = `keep all data in {dir}, or set "longSkips": true, ${RISK_OF_LONG_SKIPS}`;

/** Returns why the fence forbids the virtual clock for this program, or undefined if it does not. The text can follow the word "since". */
export function whyFenceStopsClock({ whyNot, interference }: Fence): string | undefined {
  if (whyNot !== undefined) return `${whyNot}: ${REMEDY_FOR_FENCE}`;
  const verdict = verdictBehindFence(interference, {}, REMEDY_FOR_FENCE);
  return verdict.is === 'not tested' ? verdict.why : undefined;
}

export const virtualTimeSource = (followers: Followers, fence: Fence): TimeSource => ({
  isVirtual: true,
  get nextTimerMs() {
    return followers.nextDeadline - followers.clock.now;
  },
  get timers() {
    return followers.timers;
  },
  longestStepMs: Infinity,
  get whyNot() {
    return followers.whyNot ?? whyFenceStopsClock(fence);
  },
  rest: (isOver) => followers.rest(isOver),
  step(ms) {
    if (fence.allowsLead(followers.clock.offset + ms)) followers.clock.advance(ms);
    return undefined;
  },
});

/** In real time, the harness polls the processes at this interval. */
const LOOK_MS = 50;
/** A program that was seen to compute is looked at again sooner. */
const BUSY_LOOK_MS = 20;

/** The program counts as being at rest while none of its processes uses a processor, or waits for one. */
export const realTimeSource = (isComputing: () => boolean, pause: (ms: number) => Promise<void>): TimeSource => ({
  isVirtual: false,
  nextTimerMs: Infinity,
  timers: [],
  longestStepMs: LOOK_MS,
  whyNot: undefined,
  async rest(isOver) {
    while (isComputing()) {
      if (isOver()) return false;
      await pause(BUSY_LOOK_MS);
    }
    return true;
  },
  step: pause,
});
