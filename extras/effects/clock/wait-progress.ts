/**
 * `WaitProgress` tracks one wait of the scheduler: how much time has passed, and how large the next step may be. Steps are small just after *progress* (an
 * event that is no poll or heartbeat), since a retry may follow soon. They grow with the time since then, so that two idle days take few steps.
 */
import { type ClockStepSize, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Event } from '../../../conformance/harness/events/events.ts';
import { isStateChange, progressEventsIn } from '../history/progress.ts';
import { isClockStep } from '../history/time.ts';

/** What to wait for. The wait ends at the first of `mostMs`, `endsAfterQuietMs`, `until` and `isOver`. */
export interface WaitOptions {
  readonly mostMs: number;
  /** The wait ends once there has been no progress for this long. */
  readonly endsAfterQuietMs?: number;
  /** The wait ends at once when this promise settles, even if the program is at work. */
  readonly until?: Promise<unknown> | undefined;
  /** Asked whenever the program is at rest. */
  readonly isOver?: (() => boolean) | undefined;
  /** Awaited whenever the program is at rest, before `isOver` is asked. No time passes for this wait meanwhile. */
  readonly atRest?: ((progress: WaitProgress) => Promise<unknown>) | undefined;
  /** No step goes beyond this offset from the start of the wait, so that `atRest` can act then. */
  readonly nextStopMs?: (() => number) | undefined;
  /** How fast the steps grow. The default is `fine`, which is the slowest. */
  readonly grain?: ClockStepSize;
  /** Whether the history shows its steps: all of them, or (`before news`) only those that progress has followed. By default it shows none. */
  readonly shown?: 'always' | 'before news';
  /** If the program never comes to rest, the wait just ends. A rival may be spinning on a lock that a held call has. */
  readonly mayEndWhileBusy?: boolean;
}

/** Timers that are so close to each other fire in one step. */
const LEAST_STEP_MS = 250;
/** For so long after the latest progress, fine steps skip no timer, so that a loop of short sleeps takes as long as it really does. */
const EXACT_MS = 5 * SECOND;
const LEAST_EXACT_STEP_MS = 10;
/** While a call is open, a heartbeat may be keeping a lease. So fine and medium steps stay below this for half an hour. */
const HEARTBEAT_MS = 4 * SECOND;
/** After so many steps with progress, the steps grow although there is more. */
const MAX_STEP_RESETS = 30;

export class WaitProgress {
  readonly wait: WaitOptions;
  passedMs = 0;
  /** The time since the latest progress. The steps grow with it, and so are small again for a retry. */
  msSinceProgress = 0;
  /** How many reviews have found a change among the new events. */
  changeCount = 0;
  private readonly events: readonly Event[];
  /** True if a request is open, or a call of the program is paused. */
  private readonly isInCall: boolean;
  private readonly knownCalls = new Set<string>();
  private reviewedCount: number;
  private stepsSinceProgress: Event[] = [];
  private activityCount = 0;

  /** `events` is the run's list, which grows. */
  constructor(wait: WaitOptions, events: readonly Event[], isInCall: boolean) {
    this.wait = wait;
    this.events = events;
    this.isInCall = isInCall;
    this.reviewedCount = events.length;
  }

  get isOver(): boolean {
    const { mostMs, endsAfterQuietMs: calmMs = Infinity, isOver } = this.wait;
    return this.passedMs >= mostMs || this.msSinceProgress >= calmMs || isOver?.() === true;
  }

  /** The smallest next step. It is a share of the time since the latest progress, and the timers within it fire together. */
  get leastStepMs(): number {
    const { msSinceProgress: calmMs, isInCall } = this;
    const grain = this.wait.grain === 'exact' ? 'fine' : (this.wait.grain ?? 'fine');
    if (grain === 'fine' && calmMs < EXACT_MS) return LEAST_EXACT_STEP_MS;
    const inCall = Math.max(Math.min(calmMs / 24, HEARTBEAT_MS), calmMs / 500);
    const share = isInCall
      ? { coarse: calmMs * 0.6, medium: inCall, fine: inCall }
      : { coarse: calmMs * 1.5, medium: calmMs / 3, fine: calmMs / 24 };
    return Math.max(LEAST_STEP_MS, share[grain]);
  }

  get mostStepMs(): number {
    const { mostMs, endsAfterQuietMs: calmMs = Infinity, nextStopMs } = this.wait;
    return Math.min(Math.min(mostMs, nextStopMs?.() ?? Infinity) - this.passedMs, calmMs - this.msSinceProgress);
  }

  /** Whether a step of `stepMs` would make the timer that is due in `timerMs` later than the program can be expected to bear. */
  static isSkipping(stepMs: number, timerMs: number): boolean {
    return stepMs > Math.max(LEAST_STEP_MS, timerMs) + LEAST_STEP_MS;
  }

  pass(ms: number): void {
    this.passedMs += ms;
    this.msSinceProgress += ms;
  }

  /**
   * Looks at what has happened since the last review, and returns those events if none of them showed progress, without the steps of the clock. `hasActed`
   * says that the program has done something that no event shows.
   */
  review(hasActed = false): readonly Event[] {
    const events = this.events.slice(this.reviewedCount);
    this.reviewedCount = this.events.length;
    const news = progressEventsIn(events, this.knownCalls);
    this.changeCount += Number(news.some(isStateChange));
    if (news.length > 0 || hasActed) {
      this.noteActivity();
      return [];
    }
    this.stepsSinceProgress.push(...events.filter(isClockStep));
    return events.filter((event) => !isClockStep(event));
  }

  /** Like `review`, and sets `isIdle` on the polls, which keeps them out of the report, if there was no progress. */
  reviewAndHidePolls(hasActed = false): void {
    for (const event of this.review(hasActed)) event.isIdle = true;
  }

  /** Notes that the program has done something, which makes the steps small again. */
  noteActivity(): void {
    this.stepsSinceProgress = [];
    if (this.activityCount++ < MAX_STEP_RESETS) this.msSinceProgress = 0;
  }

  /** Hides the steps after the last progress from the report, if the wait asks for that. */
  end(): void {
    if (this.wait.shown === 'before news') for (const step of this.stepsSinceProgress) step.isIdle = true;
  }
}
