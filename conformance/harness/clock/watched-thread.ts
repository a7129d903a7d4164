/**
 * What the harness knows of one thread from one poll to the next. A poll of a thread has three steps, in this order:
 * `hasSleptOn` is a cheap test that usually ends it, `awaitAsleep` waits and reads the thread's sleep, and `noteActivity` tells
 * whether the thread has run.
 *
 * `Thread.state` is the letter that `ps` shows: S for asleep, T for stopped, and Z for gone.
 */
import { sleep as pause, preciseTime, yieldToEventLoop } from '../../io/clock.ts';
import { SECOND } from '../effects-file/lengths.ts';
import type { SharedClock, Sleep } from './shared-clock.ts';
import { isAwake, type Thread } from './threads.ts';
import { isParkedIn } from './unseen-waits.ts';

/** A thread that still sleeps this long after its deadline has left that wait, or needs a lock in order to leave it. */
const OVERDUE_MS = 200;
/** A woken thread is usually asleep again within this time. After that, the harness pauses between its readings, to leave the processor to the thread. */
const SPIN_MS = 0.5;
/** While a thread computes for long, the pauses between two readings of its state grow to this. */
const MAX_PAUSE_MS = 10;
/** A wait without a published deadline is examined once the clock has jumped by this much during it. */
const UNSEEN_WAIT_MS = 5 * SECOND;

/** Returns the time up to which deadlines are due. A thread with a due deadline must wake before it counts as asleep. */
export type DueUntil = () => number;
export const NOTHING_IS_DUE: DueUntil = () => -Infinity;

export class WatchedThread {
  readonly thread: Thread;
  /** The thread's timed wait at the last poll. */
  sleep: Sleep | undefined;
  /** True if only another thread of the same process can wake this one. The main thread is never parked, since it gets the signals. */
  isParked = false;
  private readonly clock: SharedClock;
  private readonly overdueDeadlines: Set<number>;
  /** The latest sleep that was seen, with what was left of it when it was first seen. */
  private measured: { readonly deadline: number; readonly lengthMs: number } | undefined;
  /** The value of `activity` at the last poll. Undefined if the next poll must find that the thread has run. */
  private lastActivity: string | undefined;
  private offsetAtLastActivity = 0;
  /** False if the thread may have begun another sleep since `sleep` was read. */
  private isSleepCurrent = false;
  private isWaitExamined = false;

  /** `overdueDeadlines` has the deadlines for which a thread did not wake, and which are ignored from then on. All threads share the set. */
  constructor(thread: Thread, clock: SharedClock, overdueDeadlines: Set<number>) {
    this.thread = thread;
    this.clock = clock;
    this.overdueDeadlines = overdueDeadlines;
  }

  get sleepLengthMs(): number {
    return this.measured?.lengthMs ?? Infinity;
  }

  /** Whether the thread is still in the wait of the last poll, and is not due. */
  hasSleptOn(dueUntil: DueUntil): boolean {
    const { thread, sleep } = this;
    const isDue = sleep !== undefined && sleep.deadline <= dueUntil();
    return (
      this.isSleepCurrent && !isDue && thread.state === 'S' && `usage ${thread.schedulingStats}` === this.lastActivity
    );
  }

  /**
   * Waits until the thread sleeps and is not due. A thread that is due and asleep has missed a jump, and is woken here.
   * Returns false if `shouldGiveUp` said so first.
   */
  async awaitAsleep(dueUntil: DueUntil, shouldGiveUp: () => boolean): Promise<boolean> {
    const { thread, clock, overdueDeadlines } = this;
    const began = preciseTime();
    let lastAwakeAt = began;
    for (;;) {
      const published = clock.sleepOf(thread.tid);
      const { state } = thread;
      const isGoneOrStopped = state === 'Z' || state === 'T';
      this.sleep = isGoneOrStopped || overdueDeadlines.has(published?.deadline ?? 0) ? undefined : published;
      const deadline = this.sleep?.deadline ?? Infinity;
      if (deadline < Infinity && deadline !== this.measured?.deadline)
        this.measured = { deadline, lengthMs: deadline - clock.now };
      if (isAwake(state)) lastAwakeAt = preciseTime();
      else if (deadline > dueUntil()) return true;
      else if (preciseTime() - lastAwakeAt > OVERDUE_MS) overdueDeadlines.add(deadline);
      else if (!published?.wakesItself) await clock.waker.wake([thread]);
      if (shouldGiveUp()) return false;
      const waitedMs = preciseTime() - began;
      await (waitedMs < SPIN_MS ? yieldToEventLoop() : pause(Math.min(MAX_PAUSE_MS, 1 + waitedMs / 10)));
    }
  }

  /** Returns whether the thread has run since the last poll. If so, it notes how the thread waits now. */
  noteActivity(): boolean {
    const { thread, clock, sleep, activity } = this;
    if (activity === this.lastActivity) return false;
    const systemCall = sleep?.wakesItself ? '' : thread.systemCall;
    const isOnRunQueue = systemCall.startsWith('running');
    this.lastActivity = isOnRunQueue ? undefined : activity;
    this.isSleepCurrent = clock.sleepOf(thread.tid)?.deadline === sleep?.deadline;
    this.isParked = thread.tid !== thread.pid && sleep === undefined && isParkedIn(systemCall);
    this.offsetAtLastActivity = clock.offset;
    this.isWaitExamined = false;
    return true;
  }

  /** Returns true, once for each wait, if the thread has slept through a long jump without a published deadline. */
  takeSuspectWait(): boolean {
    const hasSleptThroughJump = this.clock.offset - this.offsetAtLastActivity >= UNSEEN_WAIT_MS;
    if (this.sleep !== undefined || this.isWaitExamined || !hasSleptThroughJump) return false;
    this.isWaitExamined = true;
    return true;
  }

  /** Changes whenever the thread has done something. A thread that wakes itself runs all the time, so there only a new deadline counts. */
  private get activity(): string {
    return this.sleep?.wakesItself ? `deadline ${this.sleep.deadline}` : `usage ${this.thread.schedulingStats}`;
  }
}
