import { execFileSync } from 'node:child_process';
import crypto from 'node:crypto';
import os from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SkippingClock } from '../../../../conformance/harness/clock/skipping-clock.ts';

const HOUR = 3_600_000;
const readings = () => [
  Date.now(),
  Date.parse(new Date().toISOString()),
  performance.now(),
  process.hrtime()[0] * 1000,
  Temporal.Now.instant().epochMilliseconds,
  Temporal.Now.zonedDateTimeISO('Asia/Tokyo').epochMilliseconds,
  Temporal.Now.plainDateTimeISO('UTC').toZonedDateTime('UTC').epochMilliseconds,
  process.uptime() * 1000,
  os.uptime() * 1000,
  performance.mark('now').startTime,
  performance.measure('since the start').duration,
  Date.parse(
    new Intl.DateTimeFormat('en-US', { dateStyle: 'long', timeStyle: 'long', timeZone: 'UTC' })
      .format()
      .replace(' at', ''),
  ),
  Number.parseInt(crypto.randomUUIDv7().replace('-', '').slice(0, 12), 16),
];

test('only the code inside is ahead', async () => {
  const [start, clock] = [readings(), new SkippingClock()];
  const hours = () => readings().map((reading, index) => Math.round((reading - (start[index] ?? 0)) / HOUR));
  clock.advance(HOUR);
  const seen = [await clock.inside(() => Promise.resolve().then(hours)), hours()];
  clock.close();
  expect(seen).toEqual([start.map(() => 1), start.map(() => 0)]);
});

test('a wait of Atomics ends on the clock', async () => {
  const clock = new SkippingClock();
  onTestFinished(() => clock.close());
  const { value } = clock.inside(() => Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, HOUR));
  clock.advance(HOUR);
  Array.from(clock.fireDue());
  expect(await value).toBe('timed-out');
});

/** It needs a process of its own, since the globals rightly stay routed in a worker that has imported the fake timers of a party. */
test('the globals are put back', () => {
  const source = new URL('../../../../conformance/harness/clock/skipping-clock.ts', import.meta.url);
  const program = `import { SkippingClock } from '${source}';
    const globals = () => [Date, Date.now, setTimeout, performance.now];
    const before = globals();
    const unchanged = () => globals().filter((each, index) => each === before[index]).length;
    const clock = new SkippingClock();
    const whileOpen = unchanged();
    clock.close();
    process.stdout.write(JSON.stringify([whileOpen, unchanged()]));`;
  const printed = execFileSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', program]);
  expect(JSON.parse(String(printed))).toEqual([0, 4]);
});

test('due timers fire once and in order, unless they were cleared, and again after a refresh', () => {
  const [clock, fired] = [new SkippingClock(), vi.fn()];
  onTestFinished(() => clock.close());
  const [late, early, cleared] = clock.inside(() => [
    setTimeout(fired, HOUR / 2, 'late'),
    setInterval(fired, HOUR / 4, 'early'),
    setTimeout(fired, HOUR / 8, 'cleared'),
  ]);
  const inNextHour = () => {
    fired.mockClear();
    clock.advance(HOUR);
    Array.from(clock.fireDue());
    return fired.mock.calls.flat();
  };
  clearTimeout(cleared);
  expect([inNextHour(), inNextHour()]).toEqual([['early', 'late'], ['early']]);
  clearInterval(early);
  late?.refresh();
  expect([inNextHour(), clock.nextTimerMs]).toEqual([['late'], Infinity]);
});
