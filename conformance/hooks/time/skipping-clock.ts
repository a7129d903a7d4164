/**
 * A clock for code in this process that runs in real time, and can also skip ahead. Its timers are real ones that can be fired early.
 * A fake clock would not do: a driver talks to a real server meanwhile, and its pool may outlive the case.
 */
import { AsyncResource } from 'node:async_hooks';
import { machineTime, preciseTime } from '../../io/clock.ts';
import { onClock, type RoutedClock, routeClocks } from '../../io/clock-routing.ts';
import * as real from '../../io/timers.ts';

type Callback = (...values: unknown[]) => unknown;

interface Timer {
  /** As `elapsed` counts. */
  readonly dueAt: number;
  fire(): unknown;
}

const LONGEST_DELAY_MS = 2 ** 31 - 1;
const NANOSECONDS = 1_000_000_000n;

/** There are four ways to clear a timer, also from outside the clock, and Node marks it in each. */
const isCleared = (handle: NodeJS.Timeout): boolean => Reflect.get(handle, '_destroyed') === true;

export class SkippingClock {
  private skippedMs = 0;
  private readonly timers = new Map<NodeJS.Timeout, Timer>();
  private readonly inRealTime = new WeakSet<NodeJS.Timeout>();
  private readonly routed = this.functions();
  private readonly unroute = routeClocks();

  /** The work, and all that it starts, has this clock. */
  inside<Result>(work: () => Result): Result {
    return onClock(this.routed, work);
  }

  get nextTimerMs(): number {
    return (this.pending[0]?.[1].dueAt ?? Infinity) - this.elapsed;
  }

  advance(ms: number): void {
    this.skippedMs += ms;
  }

  /** Fires each timer that is due once, the earliest first, and yields what it returns. Its exception is uncaught, as in real time. */
  *fireDue(): Generator<unknown> {
    const now = this.elapsed;
    for (const [handle, timer] of this.pending) {
      if (timer.dueAt > now || this.timers.get(handle) !== timer) continue;
      if (isCleared(handle) || this.inRealTime.has(handle)) continue;
      try {
        yield timer.fire();
      } catch (error) {
        process.nextTick(() => {
          throw error;
        });
      }
    }
  }

  /** No present timer will fire early. They are not cleared, since some may be those of a pool that others use too. */
  leaveTimers(): void {
    for (const handle of this.timers.keys()) this.inRealTime.add(handle);
  }

  /** Whatever the hooks have left running is back in real time, so that it cannot end the reservations of later cases. */
  close(): void {
    this.skippedMs = 0;
    for (const handle of this.timers.keys()) handle.unref();
    this.unroute();
  }

  private get elapsed(): number {
    return onClock(undefined, preciseTime) + this.skippedMs;
  }

  private get pending(): readonly (readonly [NodeJS.Timeout, Timer])[] {
    for (const handle of this.timers.keys()) if (isCleared(handle)) this.timers.delete(handle);
    return [...this.timers]
      .filter(([handle]) => !this.inRealTime.has(handle))
      .sort(([, one], [, other]) => one.dueAt - other.dueAt);
  }

  private start(repeats: boolean, callback: Callback, ms: number, values: readonly unknown[]): NodeJS.Timeout {
    const delayMs = ms >= 1 && ms <= LONGEST_DELAY_MS ? Number(ms) : 1;
    const arm = (): void => void this.timers.set(handle, { dueAt: this.elapsed + delayMs, fire });
    /** A timeout that was fired early is not cleared, since `refresh` may start it again. */
    const fire = AsyncResource.bind((): unknown => {
      if (!this.timers.delete(handle)) return undefined;
      if (repeats) arm();
      else handle.unref();
      return callback.call(handle, ...values);
    });
    const handle = repeats ? real.setInterval(fire, delayMs) : real.setTimeout(fire, delayMs);
    const refresh = handle.refresh.bind(handle);
    handle.refresh = () => {
      arm();
      return refresh();
    };
    arm();
    return handle;
  }

  private functions(): RoutedClock {
    const dateNow = (): number => onClock(undefined, machineTime) + this.skippedMs;
    const bigint = (): bigint =>
      onClock(undefined, () => process.hrtime.bigint()) + BigInt(this.skippedMs) * 1_000_000n;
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
