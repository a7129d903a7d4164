/**
 * Faked time for tests with thousands of pending timers. Vitest's own clock looks through all timers for each one that it fires,
 * while this version of the same library keeps them in a heap.
 */
import FakeTimers, { type Clock } from '@sinonjs/fake-timers';
import { afterEach, beforeEach } from 'vitest';

/** Installs a fresh clock for each test of the file. The result gives the clock of the running test. */
export function fakeClockForEachTest(options: Parameters<typeof FakeTimers.install>[0]): () => Clock {
  let clock: Clock;
  beforeEach(() => {
    clock = FakeTimers.install({ now: Date.now(), ...options });
  });
  afterEach(() => void clock.uninstall());
  return () => clock;
}
