/** Handles that must not pay, and journals and logs whose word cannot be taken. */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { type IssuedChild, Issuer } from '../../../../conformance/harness/simulated/issuer.ts';
import { served } from '../../../../test/conformance/hooks/opened.ts';
import { logOver } from '../../coordinator/index.ts';
import { openDecisionLog } from '../../log/open-log.ts';
import { openJournal, type Row, type SinkOptions } from '../../sink/index.ts';
import { MemoryLog, Provider, SINK_ID, storeOver } from './parties.ts';
import { scene } from './scene.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-doubt-'));
afterAll(() => rmSync(folder, { recursive: true }));

const postOnly = ({ post, lookup }: Provider) => ({ hooks: { post, lookup } });
const IN_DOUBT = { data: { kind: 'indefinite', reasonCode: 'JOURNAL_LOSS' } };

function signedWith(child: IssuedChild, more: object): IssuedChild {
  const { signature: _, ...claims } = child.handle;
  return { ...child, handle: new Issuer(SINK_ID, 'shop').handle({ ...(claims as IssuedChild['handle']), ...more }) };
}

describe.each([
  ['sink.prepare', undefined],
  ['sink.commit', postOnly],
])('%s rejects', (method, given) => {
  test('the handle of a compensation, also without the hook reverse', async () => {
    const { sink, issue, provider } = await scene(given);
    const refund = signedWith(issue(), { parent: 'trip' });
    await sink.handle('sink.stage', refund);
    expect(await sink.handle(method, refund)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-040' });
    expect(provider.held.size + provider.effects.size).toBe(0);
  });

  test('a second handle with one id, at the same time and after a restart', async () => {
    const rows = new Map<string, Row>();
    const { sink, issue, provider } = await scene(given, rows);
    const children = [issue(), issue(), issue()].map((child) => signedWith(child, { handleId: 'one' }));
    for (const child of children) await sink.handle('sink.stage', child);
    const [, second] = await Promise.all(children.slice(0, 2).map((child) => sink.handle(method, child)));
    await sink.close();
    const third = await (await scene(given, rows)).sink.handle(method, children[2]);
    expect([second, third]).toMatchObject([{ decision: 'REJECTED' }, { decision: 'REJECTED' }]);
    expect(provider.held.size + provider.effects.size).toBe(1);
  });
});

test('a generation that is revoked during the reserve gets no promise', async () => {
  const reserve = vi.fn();
  const { sink, issue, provider } = await scene((each) => ({ hooks: { ...each, reserve } }));
  reserve.mockImplementation((call) =>
    sink.handle('sink.revoke', { generation: 2 }).then(() => provider.reserve(call)),
  );
  const child = issue();
  await sink.handle('sink.stage', child);
  expect(await sink.handle('sink.prepare', child)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-041' });
  expect(provider.held.size).toBe(0);
});

test('a generation that comes late revives no handle, and is warned of', async () => {
  const warn = vi.fn();
  const { sink, issue } = await scene(() => ({ warn }));
  for (const generation of [2, 3, 3, 2]) await sink.handle('sink.revoke', { generation });
  const [revoked, current] = [signedWith(issue(), { generation: 2 }), signedWith(issue(), { generation: 3 })];
  for (const child of [revoked, current]) await sink.handle('sink.stage', child);
  expect(await sink.handle('sink.prepare', revoked)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-041' });
  expect(await sink.handle('sink.prepare', current)).toMatchObject({ decision: 'PREPARED' });
  expect(warn.mock.calls.map(([, error]) => error.message)).toEqual(['generation 2 follows 3']);
});

test('a log without registerId is named as that', async () => {
  const [log, warn] = [await served((_, response) => response.end('{"result":{"value":"EMPTY"}}')), vi.fn()];
  const { prepared } = await scene(() => ({ log, warn }));
  await expect(prepared()).rejects.toMatchObject({ data: { reasonCode: 'LOG_UNREACHABLE' } });
  expect(warn.mock.calls[0]?.[1].message).toContain('it has no registerId');
});

test('a log object that names itself in its answers is named in a promise, and no other is obeyed', async () => {
  let answer = { value: 'EMPTY', registerId: 'first' };
  const { sink, issue, provider } = await scene(() => ({ log: logOver(async () => answer) }));
  const child = issue();
  await sink.handle('sink.stage', child);
  const promise = await sink.handle('sink.prepare', child);
  answer = { value: 'ABORT', registerId: 'second' };
  const aborted = await sink.handle('sink.abort', child);
  expect([promise, aborted, provider.held.size]).toMatchObject([{ registerId: 'first' }, { decision: 'HOLD' }, 1]);
});

test('a log object that names itself only in its reads takes the ABORT of a timer, without an alert', async () => {
  const { read, write } = new MemoryLog();
  const log: SinkOptions['log'] = {
    write,
    read: async (register) => ({ ...(await read(register)), registerId: 'one' }),
  };
  const { prepared, issue, reaches, alerts } = await scene(() => ({ log }));
  await reaches(await prepared(issue(1)), 'RELEASED');
  expect(alerts).toEqual([]);
});

describe('a journal that has lost records', () => {
  test('does not call a committed child rejected, also after its prepare came again, and alerts once', async () => {
    const { sink, issue, commit, alerts } = await scene();
    const child = issue();
    await expect(commit(child)).rejects.toMatchObject(IN_DOUBT);
    await sink.handle('sink.stage', child);
    await sink.handle('sink.prepare', child);
    await expect(commit(child)).rejects.toMatchObject(IN_DOUBT);
    expect(alerts).toMatchObject([{ compositeId: child.compositeId, reasonCode: 'JOURNAL_LOSS' }]);
  });

  test('releases no reservation whose promise it may have lost', async () => {
    const [rows, older, provider] = [new Map<string, Row>(), new Map<string, Row>(), new Provider()];
    const reserve: Provider['reserve'] = (call) => {
      for (const [key, row] of rows) older.set(key, row);
      return provider.reserve(call);
    };
    const child = await (await scene(() => ({ hooks: { ...provider, reserve } }), rows)).prepared();
    const { commit } = await scene(() => ({ hooks: provider, journal: { ...storeOver(older), signOfLoss: 'a gap' } }));
    await expect(commit(child)).rejects.toMatchObject(IN_DOUBT);
    expect(provider.held.size).toBe(1);
  });

  test('looks a post up before it makes it', async () => {
    const [provider, journal] = [new Provider(), { ...storeOver(new Map()), signOfLoss: 'a gap' }];
    const [before, after] = [
      await scene(() => postOnly(provider)),
      await scene(() => ({ ...postOnly(provider), journal })),
    ];
    const child = before.issue();
    await expect(after.commit(child)).rejects.toMatchObject(IN_DOUBT);
    for (const { sink, commit } of [before, after]) {
      await sink.handle('sink.stage', child);
      expect(await commit(child)).toMatchObject({ decision: 'EFFECTUATED' });
    }
    expect([...provider.effects.values()]).toEqual([1]);
  });

  /** A payment, a backup, a refund, and a sink on the backup. */
  async function restoredAfterRefund() {
    const [rows, provider] = [new Map<string, Row>(), new Provider()];
    const reverse = vi.fn(provider.post);
    const hooks = { ...provider, reverse };
    const before = await scene(() => ({ hooks }), rows);
    const payment = await before.prepared();
    await before.commit(payment);
    const journal = { ...storeOver(new Map(rows)), signOfLoss: 'restored' };
    const refundOf = ({ compositeId: parent, childId }: IssuedChild) =>
      signedWith({ ...before.issue(), childId }, { parent, childId });
    const compensate = async ({ sink }: typeof before, refund: IssuedChild) => {
      await sink.handle('sink.stage', refund);
      return sink.handle('sink.compensate', refund);
    };
    const first = refundOf(payment);
    await compensate(before, first);
    const after = await scene(() => ({ hooks, journal }));
    return {
      ...after,
      issue: before.issue,
      payment,
      first,
      reverse,
      refundOf,
      compensate: compensate.bind(null, after),
    };
  }

  test('does not refund again under another handle, and alerts', async () => {
    const { payment, reverse, refundOf, compensate, alerts } = await restoredAfterRefund();
    await expect(compensate(refundOf(payment))).rejects.toMatchObject(IN_DOUBT);
    expect(reverse).toHaveBeenCalledOnce();
    // The restored sink has a new log, whose alert LOG_LOSS may come before or after this one.
    expect(alerts.findLast(({ reasonCode }) => reasonCode !== 'LOG_LOSS')).toMatchObject({
      reasonCode: 'JOURNAL_LOSS',
      parent: payment.compositeId,
    });
  });

  test('finds the lost refund if that is asked for again, and then rejects another', async () => {
    const { payment, first, reverse, refundOf, compensate } = await restoredAfterRefund();
    expect(await compensate(first)).toMatchObject({ decision: 'EFFECTUATED' });
    expect(await compensate(refundOf(payment))).toMatchObject({ reasonCode: 'ALREADY_REVERSED' });
    expect(reverse).toHaveBeenCalledOnce();
  });

  test('refunds a payment that it has made since its start', async () => {
    const { issue, prepared, commit, refundOf, compensate } = await restoredAfterRefund();
    const later = await prepared(issue());
    await commit(later);
    expect(await compensate(refundOf(later))).toMatchObject({ decision: 'EFFECTUATED' });
  });

  test.each([1, 5_000])('is known at each start if its file was parted from its WAL after %i rows', async (length) => {
    const file = join(folder, `live-${length}`);
    const live = await openJournal(`sqlite:${file}`);
    await live.write(Array.from({ length }, (_, id) => ({ key: `["revoked","${id}"]`, value: 'true', isLive: false })));
    copyFileSync(file, `${file}.alone`);
    for (const end of ['', '-wal']) copyFileSync(`${file}${end}`, `${file}.whole${end}`);
    await live.close?.();
    copyFileSync(file, `${file}.closed`);
    const raised: string[] = [];
    for (const copy of ['alone', 'alone', 'whole', 'closed']) {
      const journal = await openJournal(`sqlite:${file}.${copy}`);
      const { sink, alerts } = await scene(() => ({ journal }));
      raised.push(...alerts.map(({ reasonCode }) => `${copy} ${reasonCode}`));
      await sink.close();
    }
    expect(raised).toEqual(['alone JOURNAL_LOSS', 'alone JOURNAL_LOSS']);
  });
});

test.each(['', '-wal'])('a journal whose FILE%s is removed confirms nothing any more', async (end) => {
  const file = join(mkdtempSync(join(folder, 'removed-')), 'journal');
  const journal = await openJournal(`sqlite:${file}`);
  rmSync(file + end);
  await expect(journal.write([{ key: '["a","b"]', value: '1', isLive: true }])).rejects.toThrow('removed or replaced');
  await journal.close?.();
});

test('a log whose file is removed confirms nothing any more', async () => {
  const file = join(mkdtempSync(join(folder, 'removed-')), 'log');
  const [log, trip] = [await openDecisionLog(`sqlite:${file}`), { compositeId: 'a', compositeDigest: 'd' }];
  rmSync(file);
  await expect(log.read(trip)).rejects.toThrow('removed or replaced');
  await expect(log.write(trip, 'ABORT', { name: 'one', role: 'child' })).rejects.toThrow('removed or replaced');
  await log.close?.();
});
