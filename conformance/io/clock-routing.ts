/**
 * Gives a user's code a clock of its own, and leaves the real one to everything else. The harness, a test runner and several parties
 * or hooks share one process, so the globals cannot simply be replaced by one fake clock.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { DATE_FORMAT_PROTOTYPE, dateFormatOnClock, rareTimeFunctions } from './rare-clocks.ts';

type Callable = (...args: never[]) => unknown;
type Method = (...values: unknown[]) => unknown;

interface Abortable {
  readonly signal?: AbortSignal;
}

const TIMER_FUNCTIONS = [
  'setTimeout',
  'clearTimeout',
  'setInterval',
  'clearInterval',
  'setImmediate',
  'clearImmediate',
] as const;

/** What takes the place of the global functions. A clock of `@sinonjs/fake-timers` is one. */
export interface RoutedClock {
  readonly now: number;
  readonly performance: { now(): number };
  readonly hrtime: Callable;
  setTimeout(callback: () => void, ms: number): unknown;
  setInterval(callback: () => void, ms: number): unknown;
  setImmediate(callback: () => void): unknown;
  clearTimeout(timer: unknown): void;
  clearInterval(timer: unknown): void;
  clearImmediate(timer: unknown): void;
}

/** Null stands for the real clock. */
const running = new AsyncLocalStorage<RoutedClock | null>();
let clockOfProcess: RoutedClock | undefined;
const routers = new WeakSet<object>();
/** Each puts back what one router has replaced. */
const restorers: (() => void)[] = [];
let users = 0;

/** Runs the work on this clock, including its later callbacks and promises. Without a clock, the work uses the real one. */
export const runOnClock = <Result>(clock: RoutedClock | undefined, work: () => Result): Result =>
  running.run(clock ?? null, work);

/** From now on, all code that is not within `runOnClock` uses this clock. */
export function setClockOfProcess(clock: RoutedClock): void {
  clockOfProcess = clock;
}

function currentClock(): RoutedClock | undefined {
  const clock = running.getStore();
  return clock === null ? undefined : (clock ?? clockOfProcess);
}

/**
 * Replaces the global timers and time functions by *routers*, which call the clock of the present async context, or else the real function. A further call
 * replaces again what others have overwritten since. The globals are put back once every caller has called the function that it got.
 */
export function installClockRouters(): () => void {
  for (const owner of [globalThis, timers])
    for (const name of TIMER_FUNCTIONS) route(owner, name, (clock) => clock[name]);
  route(promises, 'setTimeout', sleepOn);
  route(promises, 'setInterval', ticksOn);
  route(promises, 'setImmediate', nextTurnOn);
  route(
    promises.scheduler,
    'wait',
    (clock) => (ms: number, options?: Abortable) => sleepOn(clock)(ms, undefined, options),
  );
  route(promises.scheduler, 'yield', nextTurnOn);
  route(AbortSignal, 'timeout', timeoutSignalOn);
  route(Date, 'now', (clock) => () => clock.now);
  /** The fake timers of a test runner put an object without a prototype in its place. */
  const ofPerformance: object = Object.getPrototypeOf(performance) ?? performance;
  route(ofPerformance, 'now', ({ performance: fake }) => fake.now);
  route(process, 'hrtime', (clock) => clock.hrtime);
  route(process.hrtime, 'bigint', (clock) => Reflect.get(clock.hrtime, 'bigint'));
  for (const [owner, name, fakeOn] of rareTimeFunctions(ofPerformance)) route(owner, name, fakeOn);
  /** The package graceful-fs, which Playwright loads, replaces these two functions by ones that read the clock. The user's code has not asked for that. */
  for (const name of ['close', 'closeSync']) route(fs, name, (_clock, real) => onRealClock(real));
  routeDate();
  routeFormatOfDates();
  syncBuiltinESMExports();
  users++;
  return () => {
    if (--users > 0) return;
    for (const restore of restorers.splice(0).reverse()) restore();
    syncBuiltinESMExports();
    running.disable();
  };
}

function replace(owner: object, name: string, router: object): void {
  const real: unknown = Reflect.get(owner, name);
  routers.add(router);
  Reflect.set(owner, name, router);
  restorers.push(() => Reflect.get(owner, name) === router && Reflect.set(owner, name, real));
}

/** The harness clears such timers on a party's clock when it handles an uncaught error of that party. A fake timer is a plain object. */
const isRealTimer = (timer: unknown): boolean =>
  typeof timer === 'object' && timer !== null && Object.getPrototypeOf(timer) !== Object.prototype;

function route(owner: object, name: string, fakeOn: (clock: RoutedClock, real: Method) => Callable): void {
  const real: Method | undefined = Reflect.get(owner, name);
  if (real === undefined || routers.has(real)) return;
  const router = new Proxy(real, {
    apply(target, self, args): unknown {
      const clock = currentClock();
      const isReal = clock === undefined || (name.startsWith('clear') && isRealTimer(args[0]));
      return Reflect.apply(isReal ? target : fakeOn(clock, target.bind(self)), self, args);
    },
  });
  replace(owner, name, router);
}

/** Makes the function run on the real clock. Its callbacks stay on the clock of its caller. */
function onRealClock(real: Method): Method {
  return (...args) => {
    const bound = args.map((each) => (typeof each === 'function' ? AsyncLocalStorage.bind(each as Method) : each));
    return runOnClock(undefined, () => real(...bound));
  };
}

/** `new Date()` and `Date()` do not call `Date.now`. */
function routeDate(): void {
  if (routers.has(Date)) return;
  const router = new Proxy(Date, {
    construct: (real, args, subclass) => Reflect.construct(real, args.length === 0 ? [real.now()] : args, subclass),
    apply: (real) => new real(real.now()).toString(),
  });
  replace(globalThis, 'Date', router);
  /** Code that copies data often asks whether `value.constructor === Date`. */
  replace(Date.prototype, 'constructor', router);
}

/** `format` is a getter, which returns a bound function. */
function routeFormatOfDates(): void {
  const described = Object.getOwnPropertyDescriptor(DATE_FORMAT_PROTOTYPE, 'format');
  const realGetter = described?.get;
  if (described === undefined || realGetter === undefined || routers.has(realGetter)) return;
  function get(this: object): Method {
    const real: Method = realGetter?.call(this);
    return (date) => {
      const clock = currentClock();
      return clock === undefined ? real(date) : dateFormatOnClock(clock, real)(date);
    };
  }
  routers.add(get);
  Object.defineProperty(DATE_FORMAT_PROTOTYPE, 'format', { ...described, get });
  restorers.push(() => Object.defineProperty(DATE_FORMAT_PROTOTYPE, 'format', described));
}

function abortErrorOf(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

function nextTurnOn(clock: RoutedClock): Callable {
  return (value?: unknown) => new Promise((resolve) => clock.setImmediate(() => resolve(value)));
}

/** As in Node.js, the interval runs on while the loop over it is busy, and no tick is lost. */
function ticksOn(clock: RoutedClock): Callable {
  return async function* (ms: number, value?: unknown, { signal }: Abortable = {}): AsyncGenerator<unknown> {
    let ticks = 0;
    let wake = (): void => {};
    const interval = clock.setInterval(() => {
      ticks++;
      wake();
    }, ms);
    const end = (): void => {
      clock.clearInterval(interval);
      signal?.removeEventListener('abort', end);
      wake();
    };
    signal?.addEventListener('abort', end);
    try {
      while (signal?.aborted !== true) {
        if (ticks === 0)
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        for (; ticks > 0; ticks--) yield value;
      }
      throw abortErrorOf(signal);
    } finally {
      end();
    }
  };
}

function sleepOn(clock: RoutedClock): (ms: number, value?: unknown, options?: Abortable) => Promise<unknown> {
  return (ms, value, { signal } = {}) =>
    new Promise((resolve, reject) => {
      const timer = clock.setTimeout(() => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      }, ms);
      const abort = (): void => {
        clock.clearTimeout(timer);
        reject(abortErrorOf(signal));
      };
      if (signal?.aborted === true) abort();
      else signal?.addEventListener('abort', abort, { once: true });
    });
}

function timeoutSignalOn(clock: RoutedClock): Callable {
  return (ms: number) => {
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    clock.setTimeout(() => controller.abort(reason), ms);
    return controller.signal;
  };
}
