/** What a check of a long log keeps. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { LogCheck } from '../../../../extras/own-models/party/log-check.ts';
import { always, defineSystem } from '../../../../package/index.ts';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

function bytesInUse(): number {
  collectGarbage();
  return getHeapStatistics().used_heap_size;
}

const machine = createMachine({
  context: { total: 0 },
  on: { ADD: { actions: assign({ total: ({ context }) => context.total + 1 }) } },
});
const system = defineSystem({
  roles: { counter: { machine, spontaneous: [{ type: 'ADD' }] } },
  properties: { any: always(() => true) },
});

test('memory does not grow with the states that a party has been in, and a late difference is still found', () => {
  const check = new LogCheck(system as never);
  const log = (method: string, params: object, total: number): void =>
    check.read({
      ok: true,
      line: check.lines + 1,
      value: { seq: check.lines, method, params, result: { state: { context: { total } } } } as never,
    });
  const add = (times: number): void => {
    for (let count = 0; count < times; count++) log('party.event', { event: { type: 'ADD' } }, check.lines);
  };
  log('party.start', { id: 'counter', role: 'counter', index: 0, parties: { counter: ['counter'] } }, 0);
  add(1_000);
  const before = bytesInUse();
  add(3_000);
  expect((bytesInUse() - before) / 3_000).toBeLessThan(500);
  expect([check.comparedLines, check.failure, check.whyLinesWereSkipped]).toEqual([4_001, undefined, undefined]);
  log('party.event', { event: { type: 'ADD' } }, 0);
  expect(check.failure?.steps.at(-1)?.line).toBe(4_002);
});
