import { expect, test } from 'vitest';
import { TestProgress } from '../../../runs/library/test-progress.ts';

test('progress has the total, the failures so far, and for schedules the time left at the pace so far', () => {
  let now = 0;
  const progress = new TestProgress(() => now);
  expect(progress.started('first', null)).toBe('case 1, first');
  progress.judged('first', true);
  expect(progress.started('second', 9)).toBe('case 2 of 10, 1 failed: second');
  now = 4_000;
  progress.judged('second', false);
  expect(progress.started('third', 8)).toBe('case 3 of 10, 1 failed: third');
  expect(progress.schedule(10, 110, 0)).toBe('schedule 10 of 110, 0 kinds of failure');
  now += 2_000;
  expect(progress.schedule(30, 110, 1)).toBe('schedule 30 of 110, 1 kind of failure, about 8 s left');
  expect(progress.schedule(40, null, 1)).toBe('schedule 40, 1 kind of failure');
});

test('the line names a case that is still running, and not the last one that has begun', () => {
  const progress = new TestProgress(() => 0);
  progress.started('hangs', 2);
  expect(progress.started('quick', 1)).toBe('case 2 of 2, 0 failed: hangs and 1 more');
  expect(progress.judged('quick', false)).toBe('case 2 of 2, 0 failed: hangs');
  expect(progress.judged('hangs', false)).toBeUndefined();
});
