/** The exported coordinator among parties that break their contracts, which the suite never plays. */
import { setImmediate as breathe } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Coordinator, type Join, type Ports } from '../../../../../extras/production/coordinator/index.ts';
import { actDigest, compositeDigest } from '../../../../../model/composite/digest.ts';
import { MemoryLog } from '../../kit/parties.ts';

const RETRIES = 10;

/** One life with an empty log. The hotel answers each commit so, and the optional voucher posts. */
async function life(hotel: string, voucherPrepares = false, saved = new Map<string, Join>()) {
  const children = ['bank', 'hotel', 'voucher'].map((childId) => ({
    ...{ childId, sinkId: childId, ttlMs: 60_000, actDigest: actDigest({ childId }), handle: { handleId: childId } },
    required: childId !== 'voucher',
    prepare: childId !== 'voucher' || voucherPrepares,
  }));
  const [alert, warn, joinRule, deadlineAt] = [vi.fn(), vi.fn(), 'ALL_THEN_OPTIONAL' as const, 30_000];
  const until = (at: number) =>
    new Promise<void>((fire) => at < deadlineAt && warn.mock.calls.length < RETRIES && fire());
  const coordinator = new Coordinator({
    ...{ name: 'one', compensates: false, log: new MemoryLog(), alert, warn, clock: { now: () => 0, until } },
    store: { all: () => saved, save: (key, join) => saved.set(key, join) },
    call: async (method, { childId }) =>
      method === 'sink.commit'
        ? { decision: childId === 'hotel' ? hotel : 'EFFECTUATED' }
        : { current: true, decision: 'PREPARED' },
  });
  const trip = { compositeId: 'trip', compositeDigest: compositeDigest(joinRule, children) };
  coordinator.resume();
  coordinator.effectuate({ ...trip, profile: 'ef-composite-mitigation', joinRule, deadlineAt, handle: {}, children });
  await breathe();
  const alerts = alert.mock.calls.map(([{ reasonCode }]) => reasonCode);
  return { state: coordinator.receipt(trip)?.state, alerts, warnings: warn.mock.calls.length, saved };
}

test.each([false, true])('an optional child never stands in for a required one; it prepares: %s', async (prepares) => {
  expect(await life('CANNOT_POST', prepares)).toMatchObject({ state: 'COMPENSATING', alerts: ['EF-047'] });
});

test.each(['RELEASED', 'NEVER_PREPARED'])('%s at a commit raises one alert, and each retry is told', async (answer) => {
  expect(await life(answer)).toMatchObject({
    state: 'COMMIT_DECIDED',
    alerts: ['DECISION_CONTRADICTED'],
    warnings: RETRIES,
  });
});

test('a COMMIT that it has heard stands after a restart, although the log was emptied', async () => {
  const { saved, alerts } = await life('POSTING');
  expect([alerts, (await life('EFFECTUATED', false, saved)).state]).toEqual([[], 'EFFECTUATED']);
});

/** The bank has posted. The fee cannot prepare, and answers otherwise than before the restart. */
test.each([
  ['COMPENSATING', 'EFFECTUATED', 'CONTAINED', ['bank', 'fee'], []],
  ['UNKNOWN', 'EFFECTUATED', 'CONTAINED', ['bank', 'fee'], []],
  ['EFFECTUATED', 'REJECTED', 'EFFECTUATED', [], ['DECISION_CONTRADICTED']],
] as const)('a join that was saved as %s keeps its course if a child now says %s', async (state, fee, ...expected) => {
  const children = ['bank', 'fee'].map((childId) => ({
    ...{ childId, sinkId: childId, ttlMs: 60_000, actDigest: actDigest({ childId }), handle: { handleId: childId } },
    ...{ required: true, prepare: childId === 'bank' },
  }));
  const composite = {
    ...{ compositeId: 'trip', compositeDigest: compositeDigest('ALL_REQUIRED', children), children },
    ...{ profile: 'ef-composite-mitigation', joinRule: 'ALL_REQUIRED', deadlineAt: 0, handle: {} },
  };
  const join: Join = { composite, outcome: { state }, receipts: [], isDone: false };
  const [reversed, alerts]: [unknown[], string[]] = [[], []];
  const log = new MemoryLog();
  log.decided.set('trip', 'COMMIT');
  new Coordinator({
    ...{ name: 'one', compensates: true, log },
    alert: ({ reasonCode }) => alerts.push(reasonCode),
    clock: { now: () => 0, until: () => new Promise(() => {}) },
    store: { all: () => [['trip', join]], save: () => {} },
    async call(method, { childId }) {
      if (method === 'sink.compensate') reversed.push(childId);
      return { decision: childId === 'fee' ? fee : 'EFFECTUATED' };
    },
  }).resume();
  await breathe();
  expect([join.outcome.state, reversed, alerts]).toEqual(expected);
});

test('after a restart, only the log in which COMMIT was tried can say what became of it', async () => {
  const children = ['bank', 'hotel'].map((childId) => ({
    ...{ childId, sinkId: childId, ttlMs: 60_000, actDigest: actDigest({ childId }), handle: { handleId: childId } },
    ...{ required: true, prepare: true },
  }));
  const trip = { compositeId: 'trip', compositeDigest: compositeDigest('ALL_REQUIRED', children) };
  const saved = new Map<string, Join>();
  async function stateAfterLifeWith(log: Ports['log']) {
    const coordinator = new Coordinator({
      ...{ name: 'one', compensates: false, log, alert: () => {} },
      clock: { now: () => 0, until: () => new Promise(() => {}) },
      store: { all: () => structuredClone(saved), save: (key, join) => saved.set(key, structuredClone(join)) },
      call: async (method) =>
        method === 'sink.commit'
          ? { decision: 'EFFECTUATED' }
          : { current: true, decision: 'PREPARED', registerId: 'first' },
    });
    coordinator.resume();
    coordinator.effectuate({
      ...trip,
      profile: 'ef-composite-strict',
      joinRule: 'ALL_REQUIRED',
      deadlineAt: 1,
      handle: {},
      children,
    });
    await breathe();
    return coordinator.receipt(trip)?.state;
  }
  const first = { ...new MemoryLog(), identity: 'first' };
  const losesReply: Ports['log']['write'] = (...args) =>
    first.write(...args).then(() => Promise.reject(new Error('lost')));
  expect(await stateAfterLifeWith({ ...first, write: losesReply })).toBe('NON_EFFECTIVE');
  expect(await stateAfterLifeWith({ ...new MemoryLog(), identity: 'second' })).toBe('NON_EFFECTIVE');
  expect(await stateAfterLifeWith(first)).toBe('EFFECTUATED');
});
