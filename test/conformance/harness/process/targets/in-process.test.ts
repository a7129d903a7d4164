import { expect, test } from 'vitest';
import {
  type CreateTarget,
  InProcessIncarnation,
} from '../../../../../conformance/harness/process/targets/in-process.ts';
import { Peer } from '../../../../../conformance/harness/process/wire/peer.ts';

/** The reply of an object that answers only after so many calls of its own, which it makes without a pause. */
async function replyAfter(calls: number, responseTimeoutMs: number) {
  const create: CreateTarget = (host) => ({
    handle: async () => {
      for (let count = 0; count < calls; count++) await host.call('world.release', {});
      return { calls };
    },
  });
  const incarnation = new InProcessIncarnation(create, 'memory', new Map());
  const peer = new Peer((listener) => incarnation.connect(listener), {
    serve: () => ({ kind: 'result', result: {} }),
    onNotification: () => {},
    onAnomaly: (what) => expect.fail(what),
  });
  const reply = await peer.request('clock.advance', {}, responseTimeoutMs);
  peer.close('the test is over');
  await incarnation.kill();
  return reply;
}

test('a loop of calls does not keep the timeout from firing', async () => {
  expect(await replyAfter(1_000_000, 100)).toMatchObject({ kind: 'silence' });
});

test('an object that makes very many calls gets every response', async () => {
  expect(await replyAfter(51_500, 60_000)).toEqual({ kind: 'result', result: { calls: 51_500 } });
});
