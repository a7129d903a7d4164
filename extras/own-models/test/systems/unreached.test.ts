/** Handlers of a system that no schedule triggers. */
import { expect, test } from 'vitest';
import { assign, createMachine, enqueueActions } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { verify } from '../../../../package/index.ts';
import { always, sometimes } from '../../../../runs/authoring.ts';
import { isIn, send, verified } from '../../../../test/sims/generic/fixture.ts';

const properties = { done: sometimes(isIn('receiver', 'done')) };
const NEVER_BROKEN = { properties: { whole: always((world: GlobalStateView) => !isIn('receiver', 'broken')(world)) } };
const verifiedWith = (on: object, more: object = {}, entry: unknown[] = []) => {
  const sender = createMachine({ entry: [send('receiver', 'PING'), ...entry] } as never);
  const receiver = createMachine({
    initial: 'waiting',
    states: { waiting: { on: { PING: 'done' } }, done: { on }, broken: {} },
  } as never);
  const roles = {
    sender: { machine: sender },
    receiver: { machine: receiver, durable: true, ends: ['done', 'broken'] },
  };
  return verify({ roles, properties, ...more }, { runs: 0 });
};

test('a handler of RESTART in a role that never crashes makes the run inconclusive', async () => {
  const restart = { RESTART: 'broken' };
  const { exitCode, result } = await verifiedWith(restart, NEVER_BROKEN);
  expect([exitCode, result.unchecked]).toEqual([
    2,
    [expect.stringMatching(/receiver .* never crashes: add it to `faults.crash`/)],
  ]);
  for (const repair of [{ faults: { crash: { receiver: 1 } } }, { unreachable: { receiver: ['RESTART'] } }]) {
    const repaired = await verifiedWith(restart, repair);
    expect([repaired.exitCode, repaired.result.warnings]).toEqual([0, undefined]);
  }
});

test('a handler that nothing sends is refused, or is inconclusive if a computed action might have sent it', async () => {
  const expiry = { EXPIRE: 'broken' };
  await expect(verifiedWith(expiry)).rejects.toThrow(
    /nothing sends "EXPIRE".*unreachable: \{ receiver: \['EXPIRE'\] \}/,
  );
  const { exitCode, result } = await verifiedWith(expiry, NEVER_BROKEN, [enqueueActions(() => {})]);
  expect([exitCode, result.unchecked]).toEqual([2, [expect.stringContaining('nothing has sent or raised it')]]);
  expect((await verifiedWith(expiry, { unreachable: { receiver: ['EXPIRE'] } })).exitCode).toBe(0);
});

test.each(['RESTART', 'EXPIRE'])('a handler of %s that would break no property only gets a warning', async (event) => {
  const { exitCode, result } = await verifiedWith({ [event]: 'broken' }, {}, [enqueueActions(() => {})]);
  expect([exitCode, result.warnings]).toEqual([0, [expect.stringContaining(`handles "${event}", which never comes`)]]);
});

test('a handler of RESTART is not harmless if its harm takes several crashes, or lies where `within` cuts', () => {
  const counting = assign({ count: ({ context }) => Math.min(context.count + 1, 3) });
  const machine = createMachine({ context: { count: 0 }, on: { RESTART: { actions: counting } } } as never);
  const isOneLow = ({ node = [] }: GlobalStateView): boolean => node.some(({ context }) => context.count !== 3);
  const system = { roles: { node: { machine, count: 2, durable: true } }, properties: { low: always(isOneLow) } };
  for (const each of [system, { ...system, within: isOneLow }])
    expect(verified(each, { namesIdleHandlers: true }).result.unchecked).toEqual([
      expect.stringContaining('never crashes'),
    ]);
});

test('any other handler gets a warning, which names the fault that reaches it', async () => {
  const { exitCode, result } = await verifiedWith({ PING: 'broken' });
  expect([exitCode, result.warnings]).toEqual([
    0,
    [expect.stringMatching(/receiver done on PING; `network: \{ repeats: true \}` would reach them/)],
  ]);
  const never = await verifiedWith({ PING: { guard: () => false, target: 'broken' } });
  expect(never.result.warnings).toEqual([expect.stringMatching(/receiver done on PING; if that is meant/)]);
});

test.each([
  [{ reciever: ['PING'] }, /names "reciever".*"receiver"/],
  [{ receiver: ['PNIG'] }, /names "PNIG".*"PING"/],
])('`unreachable: %j` is refused', async (unreachable, message) => {
  await expect(verifiedWith({}, { unreachable })).rejects.toThrow(message);
});
