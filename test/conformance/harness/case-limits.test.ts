import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { unlessStalled, withinSeconds } from '../../../conformance/harness/runner/case-limits.ts';

const reasonOf = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(signal.reason)));

test('a trial that stands still is ended', async () => {
  expect(await unlessStalled({ progress: 7 }, 0.01, undefined, reasonOf)).toContain('has hung');
});

test('a trial that gets on outlasts the limit', async () => {
  let looks = 0;
  const trial = {
    get progress() {
      return looks++;
    },
  };
  const wasEnded = await unlessStalled(trial, 0.01, undefined, async (signal) => {
    while (looks < 100) await sleep(1);
    return signal.aborted;
  });
  expect(wasEnded).toBe(false);
});

test('a case ends with its own seconds, and with its run', async () => {
  expect(await withinSeconds(0.01, undefined, reasonOf)).toContain('--timeout');
  const run = new AbortController();
  const ended = withinSeconds(3_600, run.signal, reasonOf);
  run.abort('interrupted');
  expect(await ended).toBe('interrupted');
});
