import { expect, test } from 'vitest';
import { growingSteps } from '../../../../conformance/hooks/time/growing-steps.ts';

const HOUR = 3_600_000;

/** Returns the times of day at which the steps end. */
function timesAfterSteps(start: number, totalMs: number): number[] {
  const times = [start];
  const now = (): number => times.at(-1) ?? start;
  for (const ms of growingSteps(totalMs, now)) times.push(now() + ms);
  return times.slice(1);
}

test('a day takes few steps, which begin short and end exactly', () => {
  const times = timesAfterSteps(1_234, 25 * HOUR);
  expect(times.slice(0, 4)).toEqual([4_234, 5_234, 6_234, 15_234]);
  expect(times.at(-1)).toBe(1_234 + 25 * HOUR);
  expect(times.length).toBeLessThan(100);
});

test('the steps visit the first second of full hours, at which a cron job is due', () => {
  expect(timesAfterSteps(1_234, 25 * HOUR).filter((time) => time % HOUR < 1_000).length).toBeGreaterThan(22);
});

test('no step is made if no time is left', () => {
  expect(timesAfterSteps(0, -5)).toEqual([]);
});
