import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { HooksClock } from '../../../../conformance/hooks/time/hooks-clock.ts';

const HOUR_MS = 3_600_000;
const UNUSED_PROVIDER = { traffic: 0, isAwaitingReply: false, untilJobEnds: async () => true };

test('a job that a scheduler enqueues and a worker polls for runs in the last hour of a skipped day', async () => {
  const setting = { isOfFunction: true, dataDir: tmpdir(), provider: UNUSED_PROVIDER, stores: [], service: undefined };
  const clock = new HooksClock(setting);
  const queue: string[] = [];
  let lastRunMs = 0;
  const poll = (): void => {
    if (queue.pop() !== undefined) lastRunMs = clock.skippedMs;
  };
  const timers = clock.runOnClock(() => [setInterval(poll, 1_000), setInterval(() => queue.push('sweep'), HOUR_MS)]);
  onTestFinished(() => {
    for (const timer of timers) clearInterval(timer);
    clock.close();
  });
  await clock.skipTo(clock.now + 25 * HOUR_MS);
  expect(lastRunMs).toBeGreaterThan(24 * HOUR_MS);
});
