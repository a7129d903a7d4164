/**
 * A clock for code in this process that runs in real time, and can also skip ahead. Code that runs `inside` it gets its own `Date`,
 * `performance.now`, `setTimeout` and `setInterval`. For example, after `advance(60_000)`, `Date.now()` is a minute ahead, and `fireDue()`
 * fires a timeout that was set for 30 seconds.
 *
 * Its timers are real ones that can be fired early. A fake clock would not do: a database client talks to a real server meanwhile, and its
 * pool may outlive the case.
 */
import { AsyncResource } from 'node:async_hooks';
import { machineTime, preciseTime } from '../../io/clock.ts';
import { installClockRouters, type RoutedClock, runOnClock, setClockOfProcess } from '../../io/clock-routing.ts';
import { hasTimerEnded } from '../../io/timer-watch.ts';
import * as real from '../../io/timers.ts';

type Callback = (...values: unknown[]) => unknown;

interface Timer {
  /** When the timer is due, on the scale of `elapsed`. */
  readonly dueAt: number;
  fire(): unknown;
}

/** Node treats a longer delay as 1 ms, and so does this clock. */
const LONGEST_DELAY_MS = 2 ** 31 - 1;
const NANOSECONDS = 1_000_000_000n;

export class SkippingClock {
  private skippedMs = 0;
  private readonly timers = new Map<NodeJS.Timeout, Timer>();
  /** The timers that `leaveTimers` has given up. */
  private readonly inRealTime = new WeakSet<NodeJS.Timeout>();
  /**
   * The functions that replace the global ones inside this clock. `installClockRouters` patches the globals, so that code which runs in
   * `onClock(routed, …)` gets these functions. It returns the function that releases the patch.
   */
  private readonly routed = this.functions();
  private readonly unroute = installClockRouters();

  /** Runs the work, and all that it starts, on this clock. */
  inside<Result>(work: () => Result): Result {
    return runOnClock(this.routed, work);
  }

  /** Puts all code of this process on this clock, permanently. */
  takeWholeProcess(): void {
    setClockOfProcess(this.routed);
  }

  /** How long it is until the next timer is due. */
  get nextTimerMs(): number {
    return (this.pending[0]?.[1].dueAt ?? Infinity) - this.elapsed;
  }

  advance(ms: number): void {
    this.skippedMs += ms;
  }

  /** Fires each timer that is due once, the earliest first, and yields its callback's result. An exception is uncaught, as in real time. */
  *fireDue(): Generator<unknown> {
    const now = this.elapsed;
    for (const [handle, timer] of this.pending) {
      if (timer.dueAt > now || this.timers.get(handle) !== timer) continue;
      if (hasTimerEnded(handle) || this.inRealTime.has(handle)) continue;
      try {
        yield timer.fire();
      } catch (error) {
        process.nextTick(() => {
          throw error;
        });
      }
    }
  }

  /** From now on, none of the present timers fires early. They are not cleared, since some may be those of a pool that others use too. */
  leaveTimers(): void {
    for (const handle of this.timers.keys()) this.inRealTime.add(handle);
  }

  /** Puts whatever the user's code has left running back into real time, so that its timers cannot release the reservations of later cases. */
  close(): void {
    this.skippedMs = 0;
    for (const handle of this.timers.keys()) handle.unref();
    this.unroute();
  }

  /** The monotonic time in ms, with what was skipped. `onClock(undefined, …)` reads the real clock. */
  private get elapsed(): number {
    return runOnClock(undefined, preciseTime) + this.skippedMs;
  }

  /** The timers that may still fire early, the earliest first. */
  private get pending(): readonly (readonly [NodeJS.Timeout, Timer])[] {
    for (const handle of this.timers.keys()) if (hasTimerEnded(handle)) this.timers.delete(handle);
    return [...this.timers]
      .filter(([handle]) => !this.inRealTime.has(handle))
      .sort(([, one], [, other]) => one.dueAt - other.dueAt);
  }

  /** Implements `setTimeout` and `setInterval`. It starts a real timer, and also keeps its callback, which `fireDue` may call early. */
  private start(repeats: boolean, callback: Callback, ms: number, values: readonly unknown[]): NodeJS.Timeout {
    const delayMs = ms >= 1 && ms <= LONGEST_DELAY_MS ? Number(ms) : 1;
    const schedule = (): void => void this.timers.set(handle, { dueAt: this.elapsed + delayMs, fire });
    /**
     * Runs the callback once for each time that the timer was scheduled. A timeout that was fired early is not cleared, since `refresh` may
     * start it again.
     */
    const fire = AsyncResource.bind((): unknown => {
      if (!this.timers.delete(handle)) return undefined;
      if (repeats) schedule();
      else handle.unref();
      return callback.call(handle, ...values);
    });
    const handle = repeats ? real.setInterval(fire, delayMs) : real.setTimeout(fire, delayMs);
    const refresh = handle.refresh.bind(handle);
    handle.refresh = () => {
      schedule();
      return refresh();
    };
    schedule();
    return handle;
  }

  private functions(): RoutedClock {
    const dateNow = (): number => runOnClock(undefined, machineTime) + this.skippedMs;
    const bigint = (): bigint =>
      runOnClock(undefined, () => process.hrtime.bigint()) + BigInt(this.skippedMs) * 1_000_000n;
    const hrtime = ([seconds, nanoseconds] = [0, 0]): readonly number[] => {
      const since = bigint() - BigInt(seconds) * NANOSECONDS - BigInt(nanoseconds);
      return [Number(since / NANOSECONDS), Number(since % NANOSECONDS)];
    };
    return {
      ...real,
      get now() {
        return dateNow();
      },
      performance: { now: () => this.elapsed },
      hrtime: Object.assign(hrtime, { bigint }),
      setTimeout: (callback: Callback, ms: number, ...values: unknown[]) => this.start(false, callback, ms, values),
      setInterval: (callback: Callback, ms: number, ...values: unknown[]) => this.start(true, callback, ms, values),
    };
  }
}
