/**
 * The time of a trial, in ms since its zero. The harness drives it if the implementation takes its time from
 * `clock.advance`; otherwise it is real time. In real time promises are short, and answers may be a little late.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';

/** Real ms, with their fractions. */
export const preciseTime = (): number => performance.now();

/** Measures how late this process came to run, at worst, until `end` is called; in ms. */
export function watchLateness(): { end(): number } {
  const delays = monitorEventLoopDelay({ resolution: 20 });
  delays.enable();
  return {
    end: () => {
      delays.disable();
      return delays.max / 1e6;
    },
  };
}

/** ms since the epoch, and never backwards. */
export const wallTime = (): number => Math.round(performance.timeOrigin + performance.now());

/** ms since the epoch, as the machine shows them now: it follows every step of that clock, unlike `wallTime`. */
export const machineTime = (): number => Date.now();

/** Whole seconds since the epoch, as APIs give them; and such a time in ISO 8601. */
export const unixTime = (): number => Math.floor(wallTime() / 1000);
export const isoTime = (seconds: number): string => new Date(seconds * 1000).toISOString();

export interface Clock {
  now(): number;
  /**
   * What the implementation's own clock shows at zero, in ms: what `expiresAt` and `initialize.now` are counted from.
   */
  readonly zero: number;
}

export class DrivenClock implements Clock {
  readonly zero = 0;
  private ms: number;

  constructor(ms: number) {
    this.ms = ms;
  }

  now(): number {
    return this.ms;
  }

  pass(ms: number): void {
    this.ms += ms;
  }
}

export class WallClock implements Clock {
  readonly zero = wallTime();

  now(): number {
    return wallTime() - this.zero;
  }
}

/** How fast a trial in real time goes, in ms. */
export interface Pace {
  /** Of a promise, unless the implementation's smallest is longer. */
  readonly ttlMs: number;
  /** How late a timer of the implementation may be. */
  readonly slackMs: number;
  /** After so long without a call the implementation is taken to be done. */
  readonly quietMs: number;
}

export const FIRST_PACE: Pace = { ttlMs: 1_000, slackMs: 1_500, quietMs: 150 };
export const paceOf = (slower: number): Pace => ({
  ttlMs: slower * FIRST_PACE.ttlMs,
  slackMs: slower * FIRST_PACE.slackMs,
  quietMs: slower * FIRST_PACE.quietMs,
});
/** What fails in real time counts only if it fails again with so many times the time. */
export const SLOWER = 4;
/** If this process was kept from running for longer, a client may have given up, or a promise may have run out. */
export const TOO_LATE_MS = FIRST_PACE.ttlMs / 10;
/** The suite does not wait for implementations whose shortest promise is longer. */
export const LONGEST_TTL_MS = 10_000;

/**
 * What can be seen only after a while is looked at several times while a promise stands: it must last that much longer.
 */
export const withSettling = ({ ttlMs, slackMs, quietMs }: Pace, settleMs: number): Pace => ({
  ttlMs: ttlMs + LOOKS * settleMs,
  slackMs: slackMs + settleMs,
  quietMs,
});

const LOOKS = 10;

/** Lets signals and timers run: an implementation in this process may otherwise run for minutes without a pause. */
export const breathe = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** What `work` resolves with, or undefined once the time is over. */
export function within<T>(work: Promise<T>, ms: number): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), ms);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}

const POLL_MS = 20;

/** Asks again and again. False if the answer is still no when the time is over. */
export async function waitUntil(isSo: () => Promise<boolean>, withinMs: number): Promise<boolean> {
  for (const until = preciseTime() + withinMs; !(await isSo()); await sleep(POLL_MS))
    if (preciseTime() >= until) return false;
  return true;
}
