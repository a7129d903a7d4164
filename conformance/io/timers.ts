/**
 * The real timers. A test runner may replace the global ones with fakes that never fire, and the harness runs in its process. Some
 * runners also patch `node:timers`, so these are taken once, at the start.
 */
import * as timers from 'node:timers';

export const { setTimeout, clearTimeout, setImmediate, clearImmediate, setInterval, clearInterval } = timers;

/** The fakes of vitest, jest and sinon have their clock as a field. */
export const areTimersFake = (): boolean => 'clock' in globalThis.setTimeout;
