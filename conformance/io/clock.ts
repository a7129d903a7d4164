/**
 * Real time: reading the clocks of the machine, and waiting. This is the only file of the harness that reads a clock.
 *
 * A plain timeout is unfair on a busy machine: it counts the time in which this process was stalled, and fires before the data that
 * came meanwhile is read. `setStallTolerantTimeout` avoids both, and `within` and `timeoutSignal` are built on it.
 */
import { monitorEventLoopDelay, performance } from 'node:perf_hooks';
import { clearTimeout, setImmediate, setTimeout } from './timers.ts';

/** Returns the real monotonic time in ms, with a fraction. Use it for durations. */
export const preciseTime = (): number => performance.now();

/** Like `preciseTime`, for code that waits with the global timers. A test runner fakes both together. */
export const timeOfGlobalTimers = (): number => globalThis.performance.now();

/** Watches the event loop until `end` is called, which returns the longest stall in ms, as `soFar` does before. */
export function watchEventLoopStalls(): { soFar(): number; end(): number } {
  const delays = monitorEventLoopDelay({ resolution: 20 });
  delays.enable();
  return {
    soFar: () => delays.max / 1e6,
    end: () => {
      delays.disable();
      return delays.max / 1e6;
    },
  };
}

/** Returns the real date in ms since 1970. It never goes backwards. */
export const wallTime = (): number => Math.round(performance.timeOrigin + performance.now());

/** ms since the epoch, as the machine shows them now: it follows every step of that clock, unlike `wallTime`. */
export const machineTime = (): number => Date.now();

/** Whole seconds since the epoch, as APIs give them, in ISO 8601. */
export const isoTime = (seconds: number): string => new Date(seconds * 1000).toISOString();

/** Parses a date, for a library that wants a `Date`. */
export const dateOf = (isoText: string): Date => new Date(isoText);

/** Lets signals and timers run: a target in this process may otherwise run for minutes without a pause. */
export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** The event loop needs one turn each to accept a connection, to read from it, and to notice its end. */
const READING_TURNS = 3;

/** Resolves once what has arrived so far has been read. */
export async function letArrivedIoBeRead(): Promise<void> {
  for (let turn = 0; turn < READING_TURNS; turn++) await yieldToEventLoop();
}

/** Matches Node's names for work that ends by itself soon, such as `GetAddrInfoReqWrap`, `FSReqPromise` and `ConnectWrap`. */
const NATIVE_REQUEST = /Req|ConnectWrap/;

/** Whether this process waits for a file, a name or a connection. */
export const hasPendingNativeIo = (): boolean =>
  process.getActiveResourcesInfo().some((name) => NATIVE_REQUEST.test(name));

/** The time that is left until a deadline may be negative, and Node would print a warning for such a delay. */
export const nonNegativeDelay = (ms: number): number => Math.max(0, ms);

/** Waits for `ms`, and then until what has arrived meanwhile has been read. */
export const sleep = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, nonNegativeDelay(ms))).then(letArrivedIoBeRead);

const MIN_SLICE_MS = 100;

/**
 * Calls `then` after `ms`, and returns a function that cancels the call. It waits in slices of a tenth of `ms`, or of `MIN_SLICE_MS` if
 * that is longer, so a stall of this process counts as one slice at most. What has arrived by the end is read before `then` is called.
 * Unless the timer `keepsAlive`, the process may exit before it fires. A slice does not count if the timer `isSuspended` at its end.
 */
export function setStallTolerantTimeout(
  ms: number,
  then: () => void,
  keepsAlive = true,
  isSuspended = (): boolean => false,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isCanceled = false;
  const sliceMs = Math.max(MIN_SLICE_MS, ms / 10);
  const end = async (): Promise<void> => {
    await letArrivedIoBeRead();
    if (!isCanceled) then();
  };
  const wait = (left: number): void => {
    const afterSlice = (): void => {
      if (isSuspended()) wait(left);
      else if (left > sliceMs) wait(left - sliceMs);
      else void end();
    };
    timer = setTimeout(afterSlice, nonNegativeDelay(Math.min(left, sliceMs)));
    if (!keepsAlive) timer.unref();
  };
  wait(ms);
  return () => {
    isCanceled = true;
    clearTimeout(timer);
  };
}

/** Like `AbortSignal.timeout`, but built on `setStallTolerantTimeout`. */
export function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  setStallTolerantTimeout(ms, abort, false);
  return controller.signal;
}

/** Resolves with the result of `work`, or with undefined once `ms` have passed. */
export function within<T>(work: Promise<T>, ms: number): Promise<T | undefined> {
  let cancel: (() => void) | undefined;
  const late = new Promise<undefined>((resolve) => {
    cancel = setStallTolerantTimeout(ms, () => resolve(undefined));
  });
  return Promise.race([work, late]).finally(cancel);
}

const POLL_MS = 20;

/**
 * Polls until the condition holds. Returns false if it still does not hold at one last poll after `withinMs`. For a condition that is costly to check, `backOff`
 * lets each pause be that share of the time so far.
 */
export async function waitUntil(
  condition: () => Promise<boolean>,
  withinMs: number,
  { backOff = 0 } = {},
): Promise<boolean> {
  const began = preciseTime();
  while (!(await condition())) {
    const waitedMs = preciseTime() - began;
    if (waitedMs >= withinMs) return sleep(POLL_MS).then(condition);
    await sleep(Math.max(POLL_MS, Math.min(backOff * waitedMs, withinMs - waitedMs)));
  }
  return true;
}
