import { expect, onTestFinished, test, vi } from 'vitest';
import { SkippingClock } from '../../../../conformance/hooks/time/skipping-clock.ts';

const HOUR = 3_600_000;
const readings = () => [
  Date.now(),
  Date.parse(new Date().toISOString()),
  performance.now(),
  process.hrtime()[0] * 1000,
];

test('only the code inside is ahead, and the globals are put back', async () => {
  const globals = () => [Date, Date.now, setTimeout, performance.now];
  const [before, start, clock] = [globals(), readings(), new SkippingClock()];
  const hours = () => readings().map((reading, index) => Math.round((reading - (start[index] ?? 0)) / HOUR));
  clock.advance(HOUR);
  const seen = [await clock.inside(() => Promise.resolve().then(hours)), hours()];
  clock.close();
  expect(seen).toEqual([Array(4).fill(1), Array(4).fill(0)]);
  expect(globals()).toEqual(before);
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
