/** The exported coordinator among parties that break their contracts, which the suite never plays. */
import { setImmediate as breathe } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Coordinator, type Join } from '../../../kit/coordinator/coordinator.ts';
import { actDigest, compositeDigest } from '../../../model/composite/digest.ts';
import { MemoryLog } from '../../vendor/parties.ts';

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
