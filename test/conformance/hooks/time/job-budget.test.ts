import { expect, test } from 'vitest';
import { JobBudget } from '../../../../conformance/hooks/time/job-budget.ts';

/** Returns how many messages a job sends at this pace before the wait ends, and whether the case then loses its verdict. */
function awaitedJob(messagesPerSecond: number) {
  let traffic = 500;
  const budget = new JobBudget(() => traffic, 0);
  for (let now = 0; now < budget.deadline; now += 1_000) traffic += messagesPerSecond;
  return { messages: traffic - 500, isCutShort: budget.isCutShort };
}

test('a job gets as far on a slow machine as on a fast one', () => {
  const whole = { messages: 24_000, isCutShort: false };
  expect([awaitedJob(6_000), awaitedJob(100)]).toEqual([whole, whole]);
});

test('a job that real time cuts short leaves no verdict', () => {
  expect(awaitedJob(60)).toEqual({ messages: 3_000, isCutShort: true });
});

test('a statement that waits beside a polling worker is not awaited for long, and is only a gap', () => {
  expect(awaitedJob(10)).toEqual({ messages: 230, isCutShort: false });
});
