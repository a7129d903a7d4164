/**
 * Sees whether a user's JavaScript in the harness's process depends on the real time. Code that neither reads the real clock nor leaves a
 * timer running would do the same after any number of weeks.
 *
 * The clock of such code is never moved. Its variables would keep times of the future for later cases, its clean-up jobs would delete files
 * unseen, and its watchdog could end the test runner.
 */
import { machineTime, preciseTime } from '../../io/clock.ts';
import { installClockRouters, type RoutedClock, runOnClock } from '../../io/clock-routing.ts';
import { TimerWatch } from '../../io/timer-watch.ts';
import * as timers from '../../io/timers.ts';
import type { CodeWatch } from './targets/target.ts';

export class RealTimeWatch implements CodeWatch {
  private hasReadClock = false;
  private readonly timerWatch = new TimerWatch();
  private readonly clock = this.watchedClock();
  private readonly unroute = installClockRouters();

  inside<Result>(work: () => Result): Result {
    return this.timerWatch.inside(() => runOnClock(this.clock, work));
  }

  outside<Result>(work: () => Result): Result {
    return this.timerWatch.outside(() => runOnClock(undefined, work));
  }

  /** What the code has done with the real time, as words that continue "the sink". Undefined if it has done nothing. */
  get use(): string | undefined {
    if (this.timerWatch.hasRunningTimer) return 'has a real timer running';
    return this.hasReadClock ? 'reads the real clock' : undefined;
  }

  close(): void {
    this.timerWatch.close();
    this.unroute();
  }

  /** Returns the real clock, wrapped so that each reading is noted. */
  private watchedClock(): RoutedClock {
    const noted = <Time>(read: () => Time): Time => {
      this.hasReadClock = true;
      return runOnClock(undefined, read);
    };
    const hrtime = (since?: [number, number]): readonly number[] => noted(() => process.hrtime(since));
    return {
      ...timers,
      get now() {
        return noted(machineTime);
      },
      performance: { now: () => noted(preciseTime) },
      hrtime: Object.assign(hrtime, { bigint: () => noted(() => process.hrtime.bigint()) }),
    };
  }
}
