/**
 * Gives the code of each party its own fake clock, and leaves the real one to everything else. The harness and several parties share
 * one process, so the globals cannot simply be replaced by one fake clock.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import type { Clock } from '@sinonjs/fake-timers';

type Callable = (...args: never[]) => unknown;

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

const running = new AsyncLocalStorage<Clock>();
const routers = new WeakSet<object>();

/** All that `work` does, also later in its callbacks and promises, uses this clock. */
export const onClock = <Result>(clock: Clock, work: () => Result): Result => running.run(clock, work);

/** It can be called again, and then mends what others have replaced since. */
export function routeClocks(): void {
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
  route(Object.getPrototypeOf(performance), 'now', ({ performance: fake }) => fake.now);
  route(process, 'hrtime', (clock) => clock.hrtime);
  route(process.hrtime, 'bigint', (clock) => Reflect.get(clock.hrtime, 'bigint'));
  routeDate();
  syncBuiltinESMExports();
}

/** The harness clears such timers on a party's clock when it handles a stray error of that party. A fake timer is a plain object. */
const isRealTimer = (timer: unknown): boolean =>
  typeof timer === 'object' && timer !== null && Object.getPrototypeOf(timer) !== Object.prototype;

function route(owner: object, name: string, fakeOn: (clock: Clock) => Callable): void {
  const real: Callable = Reflect.get(owner, name);
  if (routers.has(real)) return;
  const router = new Proxy(real, {
    apply(target, self, args): unknown {
      const clock = running.getStore();
      const isReal = clock === undefined || (name.startsWith('clear') && isRealTimer(args[0]));
      return Reflect.apply(isReal ? target : fakeOn(clock), self, args);
    },
  });
  routers.add(router);
  Reflect.set(owner, name, router);
}

/** `new Date()` and `Date()` do not call `Date.now`. */
function routeDate(): void {
  if (routers.has(Date)) return;
  const router = new Proxy(Date, {
    construct: (real, args, subclass) => Reflect.construct(real, args.length === 0 ? [real.now()] : args, subclass),
    apply: (real) => new real(real.now()).toString(),
  });
  routers.add(router);
  globalThis.Date = router;
  /** Code that copies data often asks whether `value.constructor === Date`. */
  Date.prototype.constructor = router;
}

function abortErrorOf(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

function nextTurnOn(clock: Clock): Callable {
  return (value?: unknown) => new Promise((resolve) => clock.setImmediate(() => resolve(value)));
}

/** As in Node.js, the interval runs on while the loop over it is busy, and no tick is lost. */
function ticksOn(clock: Clock): Callable {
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

function sleepOn(clock: Clock): (ms: number, value?: unknown, options?: Abortable) => Promise<unknown> {
  return (ms, value, { signal } = {}) =>
    new Promise((resolve, reject) => {
      const timer = clock.setTimeout(() => resolve(value), ms);
      const abort = (): void => {
        clock.clearTimeout(timer);
        reject(abortErrorOf(signal));
      };
      if (signal?.aborted === true) abort();
      else signal?.addEventListener('abort', abort, { once: true });
    });
}

function timeoutSignalOn(clock: Clock): Callable {
  return (ms: number) => {
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    clock.setTimeout(() => controller.abort(reason), ms);
    return controller.signal;
  };
}
