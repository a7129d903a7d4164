/**
 * The time of a trial, in ms since its zero. The harness drives it if the implementation takes its time from
 * `clock.advance`; otherwise it is real time. In real time promises are short, and answers may be a little late.
 */
import { monitorEventLoopDelay, performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate, setTimeout } from './timers.ts';

/** Real ms, with their fractions. */
export const preciseTime = (): number => performance.now();

/** Like `preciseTime`, for code that waits with the global timers. A test runner fakes both together. */
export const timeOfGlobalTimers = (): number => globalThis.performance.now();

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

/** Whole seconds since the epoch, as APIs give them, in ISO 8601. */
export const isoTime = (seconds: number): string => new Date(seconds * 1000).toISOString();

export interface Clock {
  now(): number;
  /**
   * What the implementation's own clock shows at zero, in ms: what `expiresAt` and `initialize.now` are counted from.
   */
  readonly zero: number;
}

export class VirtualClock implements Clock {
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
export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** To accept a connection, to read from it, and to hear of its end. */
const READING_TURNS = 3;

/** Resolves once what has arrived so far has been read. */
export async function catchUp(): Promise<void> {
  for (let turn = 0; turn < READING_TURNS; turn++) await yieldToEventLoop();
}

/** What has arrived meanwhile has been read when it resolves. */
export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms)).then(catchUp);

/** Of a longer time in which this process did not run, only so many ms, or a tenth of the wait, count as waited. */
const STRETCH_MS = 100;

/**
 * A timer for a wait whose end says that nothing came. A plain timer fires before what has come meanwhile is read, and
 * counts the time in which this process could serve no call. Returns a function that cancels it.
 */
export function afterWaiting(ms: number, then: () => void, keepsAlive = true): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isCanceled = false;
  const stretch = Math.max(STRETCH_MS, ms / 10);
  const end = async (): Promise<void> => {
    await catchUp();
    if (!isCanceled) then();
  };
  const wait = (left: number): void => {
    timer = left > stretch ? setTimeout(wait, stretch, left - stretch) : setTimeout(end, left);
    if (!keepsAlive) timer.unref();
  };
  wait(ms);
  return () => {
    isCanceled = true;
    clearTimeout(timer);
  };
}

/** `AbortSignal.timeout`, by `afterWaiting`. */
export function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  afterWaiting(ms, abort, false);
  return controller.signal;
}

/** What `work` resolves with, or undefined once the time is over. */
export function within<T>(work: Promise<T>, ms: number): Promise<T | undefined> {
  let cancel: (() => void) | undefined;
  const late = new Promise<undefined>((resolve) => {
    cancel = afterWaiting(ms, () => resolve(undefined));
  });
  return Promise.race([work, late]).finally(cancel);
}

const POLL_MS = 20;

/** Asks again and again. False if the answer is still no after the time is over. */
export async function waitUntil(isSo: () => Promise<boolean>, withinMs: number): Promise<boolean> {
  for (const until = preciseTime() + withinMs; !(await isSo()); await sleep(POLL_MS))
    if (preciseTime() >= until) return sleep(POLL_MS).then(isSo);
  return true;
}
