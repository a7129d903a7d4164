/** What operators do every day must not split a payment, or drown them in alerts. */
import { describe, expect, test, vi } from 'vitest';
import { createIssuerKeys, issueCompensation, issueComposite } from '../../issuer/issuer.ts';
import type { HookCall, Row } from '../../sink/index.ts';
import { MemoryLog, type Provider, SINK_ID, storeOver } from './parties.ts';
import { scene } from './scene.ts';

describe('a commit of which the log knows nothing', () => {
  async function toldToCommit() {
    const kit = await scene();
    const child = await kit.prepared();
    for (const _ of ['first', 'again']) await kit.sink.handle('sink.commit', child);
    return { ...kit, child };
  }

  test('raises one alert at once, posts nothing, and stays listed after the release', async () => {
    const { sink, alerts, provider, log, child } = await toldToCommit();
    expect(alerts).toMatchObject([{ reasonCode: 'ANOTHER_LOG', compositeId: child.compositeId }]);
    log.decided.set(child.compositeId, 'ABORT');
    await sink.handle('sink.abort', child);
    expect(await sink.handle('sink.list', {})).toMatchObject({ children: [{ state: 'ANOTHER_LOG' }] });
    expect(provider.effects.size).toBe(0);
  });

  test('is off the list once the log holds COMMIT', async () => {
    const { sink, commit, child } = await toldToCommit();
    expect(await commit(child)).toMatchObject({ decision: 'EFFECTUATED' });
    expect(await sink.handle('sink.list', {})).toEqual({ children: [] });
  });

  test('is no alert if it is an abort, or has another handle', async () => {
    const { sink, prepared, alerts } = await scene();
    const child = await prepared();
    await sink.handle('sink.abort', child);
    await sink.handle('sink.commit', { ...child, handle: { handleId: 'forged' } });
    expect(alerts).toEqual([]);
  });
});

test('a refund that has begun is confirmed after the key of its handle was retired', async () => {
  const [old, next] = [createIssuerKeys('old'), createIssuerKeys('next')];
  const [rows, log] = [new Map<string, Row>(), new MemoryLog()];
  const order = { childId: 'pay', sinkId: SINK_ID, act: { cents: 100 } };
  const trip = issueComposite(old.privateKey, { compositeId: 'trip', children: [order] });
  const child = { ...trip, ...order, ...trip.children[0] };
  const refund = issueCompensation(old.privateKey, { ...order, compositeId: 'refund', parent: 'trip' });
  const life = (keys: typeof old, outcome: 'unknown' | 'done') =>
    scene((provider) => ({ log, keys: [keys.publicKey], hooks: { ...provider, reverse: () => outcome } }), rows);

  const first = await life(old, 'unknown');
  await first.prepared(child as never);
  log.decided.set('trip', 'COMMIT');
  await first.sink.handle('sink.commit', child);
  await first.sink.handle('sink.stage', refund);
  await expect(first.sink.handle('sink.compensate', refund)).rejects.toMatchObject({ data: { kind: 'indefinite' } });
  await first.sink.close();

  const { sink } = await life(next, 'done');
  expect(await sink.handle('sink.compensate', refund)).toMatchObject({ decision: 'EFFECTUATED' });
  for (const forged of [{ handleId: 'another' }, { parent: 'another' }])
    expect(await sink.handle('sink.compensate', { ...refund, handle: { ...refund.handle, ...forged } })).toEqual({
      decision: 'REJECTED',
      reasonCode: 'EF-040',
    });
});

describe('a card that a restored sink has declined', () => {
  async function declined() {
    const store = { ...storeOver(new Map()), signOfLoss: 'restored' };
    const write = vi.fn(store.write);
    const hooks = (provider: Provider) => ({ ...provider, reserve: (_: HookCall) => 'refused' as const });
    const kit = await scene((provider) => ({ journal: { ...store, write }, hooks: hooks(provider) }));
    const child = kit.issue();
    await kit.sink.handle('sink.stage', child);
    expect(await kit.sink.handle('sink.prepare', child)).toMatchObject({ reasonCode: 'ACT_REFUSED' });
    const alertsAboutIt = () => kit.alerts.filter(({ compositeId }) => compositeId === child.compositeId);
    return { ...kit, child, write, alertsAboutIt };
  }

  test('is no loss of the journal, and the duplicates of its abort write nothing', async () => {
    const { sink, log, child, write, alertsAboutIt } = await declined();
    log.isDown = true;
    await expect(sink.handle('sink.abort', child)).rejects.toMatchObject({ data: { reasonCode: 'LOG_UNREACHABLE' } });
    log.isDown = false;
    log.decided.set(child.compositeId, 'ABORT');
    expect(await sink.handle('sink.abort', child)).toMatchObject({ decision: 'REJECTED' });
    write.mockClear();
    await sink.handle('sink.abort', child);
    expect(write).not.toHaveBeenCalled();
    expect([alertsAboutIt(), await sink.handle('sink.list', {})]).toEqual([[], { children: [] }]);
  });

  test('is in doubt all the same if the log holds COMMIT, which proves an earlier promise', async () => {
    const { commit, child, alertsAboutIt } = await declined();
    await expect(commit(child)).rejects.toMatchObject({ data: { reasonCode: 'JOURNAL_LOSS' } });
    expect(alertsAboutIt()).toHaveLength(1);
  });
});
