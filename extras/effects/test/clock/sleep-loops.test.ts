/** Which sleeps the steps of the clock follow. */
import { expect, test } from 'vitest';
import type { ThreadTimer } from '../../../../conformance/harness/clock/followers.ts';
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { SleepLoops, type SleepLoopsContext } from '../../../../extras/effects/clock/sleep-loops.ts';

const LONG_STEP_MS = 100_000;
const spec = { limits: { settleMs: 500, repairMs: 10_000 } } as Spec;
const sleep = (lengthMs: number, tid = 1): ThreadTimer => ({ tid, lengthMs, dueInMs: lengthMs });

const loopsOf = (more: Partial<SleepLoopsContext>) =>
  new SleepLoops({
    spec,
    grain: 'coarse',
    faults: { injectedCount: 1, firstTriedAt: 0 },
    root: { idleSleepsMs: [2_000, 30_000] },
    time: undefined,
    ...more,
  });

test.each([
  ['a new sleep is followed', 5_000, 5_000],
  ['a long idle sleep is followed', 30_000, 30_000],
  ['a short idle sleep is skipped', 2_000, LONG_STEP_MS],
  ['a very short sleep is skipped', 5, LONG_STEP_MS],
])('after a fault, %s', (_, lengthMs, stepMs) => {
  expect(loopsOf({}).step(LONG_STEP_MS, [sleep(lengthMs)])).toBe(stepMs);
});

test('a few very short sleeps do not end the following of a thread', () => {
  const loops = loopsOf({});
  const steps = [5_000, 5, 5, 5, 5].map((ms) => loops.step(LONG_STEP_MS, [sleep(ms)]));
  expect(steps).toEqual([5_000, 5, 5, 5, LONG_STEP_MS]);
});

test('sleeps are followed after a jump of any length, and not during it', () => {
  const time = { isJumping: true };
  const loops = loopsOf({ time });
  expect(loops.step(3_600_000, [sleep(5_000)])).toBe(3_600_000);
  time.isJumping = false;
  expect(loops.step(LONG_STEP_MS, [sleep(5_000)])).toBe(5_000);
});

test('an exact run follows them in a jump too, for the length of a horizon', () => {
  const loops = loopsOf({ time: { isJumping: true }, grain: 'exact' });
  const steps = [1, 2, 3].map(() => loops.step(3_600_000, [sleep(300_000)]));
  expect(steps).toEqual([300_000, 300_000, 3_600_000]);
});

test('only the sleeps that last to the end of the run without faults count as idle', () => {
  const loops = loopsOf({ root: undefined, faults: { injectedCount: 0, firstTriedAt: 0 } });
  const poll = sleep(2_000, 2);
  loops.step(10_000, [sleep(5_000), poll, sleep(8_000, 3)]);
  for (const ms of [50_000, 200_000]) loops.step(ms, [sleep(30_000), poll]);
  expect(loops.skippedLengthsMs).toEqual([30_000, 2_000]);
});
