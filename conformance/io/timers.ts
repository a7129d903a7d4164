/**
 * The real timers. A test runner may replace the global ones with fakes that never fire, and the harness runs in its process. Some
 * runners also patch `node:timers`, so these are taken once, at the start.
 */
import * as timers from 'node:timers';

export const { clearTimeout, setImmediate, clearImmediate, clearInterval } = timers;

const ownTimers = new WeakSet<object>();

function noting<Start extends (...values: never[]) => NodeJS.Timeout>(start: Start): Start {
  return new Proxy(start, {
    apply(real, _, values) {
      const timer: NodeJS.Timeout = Reflect.apply(real, undefined, values);
      ownTimers.add(timer);
      return timer;
    },
  });
}

export const setTimeout: typeof timers.setTimeout = noting(timers.setTimeout);
export const setInterval: typeof timers.setInterval = noting(timers.setInterval);

/** True if one of these two functions has started the timer, which is then none of the user's. */
export const isOwnTimer = (timer: object): boolean => ownTimers.has(timer);

/** The fakes of vitest, jest and sinon have their clock as a field. */
export const areTimersFake = (): boolean => 'clock' in globalThis.setTimeout;
