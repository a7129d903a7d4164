/** What the issuer signs, as a sink in production takes it. */
import { expect, test, vi } from 'vitest';
import { type Answer, Coordinator, type Join } from '../../../../extras/production/coordinator/index.ts';
import { createIssuerKeys, issueCompensation, issueComposite } from '../../../../extras/production/issuer/issuer.ts';
import { verifyCompositeHandle } from '../../../../model/composite/composite-handle.ts';
import { scene } from '../kit/scene.ts';

const { privateKey, publicKey } = createIssuerKeys('one');
const child = { childId: 'pay', sinkId: 'bank', act: { cents: 100 } };
const order = { compositeId: 'trip', children: [child] };

function issued(key = privateKey) {
  const { compositeId, compositeDigest, children } = issueComposite(key, order);
  return { compositeId, compositeDigest, ...children[0] };
}

test('an order that is issued twice pays once, and one of another key pays nothing', async () => {
  const { sink, commit, provider } = await scene(() => ({ keys: [publicKey] }));
  await sink.handle('sink.stage', issued());
  const forged = issued(createIssuerKeys('one').privateKey);
  expect(await sink.handle('sink.prepare', forged)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-040' });
  for (const each of [issued(), issued()]) {
    await sink.handle('sink.prepare', each);
    expect(await commit(each)).toMatchObject({ decision: 'EFFECTUATED' });
  }
  expect([...provider.effects]).toEqual([['trip', 1]]);
});

test("the coordinator's handle is current for as long as was asked", () => {
  const composite = issueComposite(privateKey, { ...order, validMs: 600_000 });
  const expected = { ...composite, coordinatorId: 'coordinator', generation: 1, revoked: false };
  const after = (ms: number) =>
    verifyCompositeHandle(composite.handle, { ...expected, at: Date.now() + ms }, [publicKey]);
  expect([after(0), after(600_000)]).toMatchObject([{ verification: 'current' }, { verification: 'EF-041' }]);
});

test.each([
  ['two have the same childId', { children: [child, child] }],
  ['at least one child must prepare', { children: [] }],
  ['children.0.act', { children: [{ ...child, act: { cents: Number.NaN } }] }],
  ['expiresIn', { expiresIn: 5 }],
])('an order is refused with "%s"', (words, wrong) => {
  expect(() => issueComposite(privateKey, { ...order, ...wrong })).toThrow(words);
});

test('a public key signs nothing, and a compensation is not its own parent', () => {
  expect(() => issueComposite(publicKey as never, order)).toThrow('give the privateKey');
  expect(() => issueCompensation(privateKey, { ...child, compositeId: 'a', parent: 'a' })).toThrow('of its own');
});

test('a child that was never to prepare ends at a sink that reserves, and is no sign of loss', async () => {
  const { sink, log, alerts } = await scene(() => ({ keys: [publicKey] }));
  const children = [child, { ...child, childId: 'fee', prepare: false }];
  const composite = issueComposite(privateKey, { ...order, children });
  await sink.handle('sink.stage', { ...order, ...child });
  const coordinator = new Coordinator({
    name: 'coordinator',
    log,
    call: async (method, params) =>
      method === 'ped.check' ? { current: true } : { ...(await sink.handle(method, params)) },
    clock: { now: () => 0, until: () => new Promise(() => {}) },
    store: { all: () => [], save: () => {} },
    alert: () => {},
    compensates: false,
  });
  coordinator.effectuate(composite);
  await vi.waitFor(() => expect(coordinator.receipt(composite)?.state).toBe('COMPENSATING'), 4_000);
  expect(alerts).toEqual([]);
});

test('the signed act is posted, although its caller has changed the staged object since', async () => {
  const post = vi.fn(() => 'done' as const);
  const { sink, commit } = await scene((provider) => ({ keys: [publicKey], hooks: { ...provider, post } }));
  const staged = { ...issued(), act: { ...child.act } };
  await Promise.all([sink.handle('sink.stage', staged), sink.handle('sink.prepare', staged)]);
  staged.act.cents = 999;
  await commit(staged);
  expect(post.mock.calls).toMatchObject([[{ act: { cents: 100 } }]]);
});

test('a child that has refused is not asked again after a restart, when the others may have been reversed', async () => {
  const post = vi.fn(() => 'done' as const);
  const { sink, log } = await scene(({ lookup }) => ({ keys: [publicKey], hooks: { post, lookup } }));
  const fee = { ...child, childId: 'fee', prepare: false };
  const composite = issueComposite(privateKey, { ...order, children: [child, fee] });
  const saved = new Map<string, Join>();
  const life = (reversal: Promise<Answer>) =>
    new Coordinator({
      ...{ name: 'coordinator', log, alert: () => {}, compensates: true },
      async call(method, params) {
        if (params.childId === 'fee') return { ...(await sink.handle(method, params)) };
        if (method === 'sink.compensate') return reversal;
        return { current: true, decision: method === 'sink.prepare' ? 'PREPARED' : 'EFFECTUATED' };
      },
      clock: { now: () => 0, until: () => new Promise(() => {}) },
      store: { all: () => saved, save: (key, join) => saved.set(key, structuredClone(join)) },
    });
  life(new Promise(() => {})).effectuate(composite);
  await vi.waitFor(() => expect([...saved.values()]).toMatchObject([{ outcome: { state: 'COMPENSATING' } }]), 4_000);
  await sink.handle('sink.stage', { ...order, ...fee });
  const second = life(Promise.resolve({ decision: 'EFFECTUATED' }));
  second.resume();
  await vi.waitFor(() => expect([...saved.values()]).toMatchObject([{ isDone: true }]), 4_000);
  expect([second.receipt(composite)?.state, post.mock.calls.length]).toEqual(['CONTAINED', 0]);
});
