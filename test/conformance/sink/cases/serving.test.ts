import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { waitAtMostTicks } from '../../../../conformance/sink/cases/serving.ts';

test('a stall of the harness does not use up the ticks that a sink has', async () => {
  const serving = (async () => {
    await nextTurn();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    await nextTurn();
    await nextTurn();
    return 'served';
  })();
  expect(await waitAtMostTicks(10, serving)).toBe('served');
});

test('the wait for a sink that is blocked ends at the limit', async () => {
  expect(await waitAtMostTicks(3, new Promise(() => {}))).toBeUndefined();
});
