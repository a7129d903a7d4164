/** However long the log or the provider is away, what the kit does and keeps stays bounded. */
import { describe, expect, test, vi } from 'vitest';
import { formOfHookCall } from '../../../../conformance/kit/hooks/wire.ts';
import { fakeClockForEachTest } from '../../../../test/conformance/kit/fake-clock.ts';
import { serialParty, timingOut } from '../../../../test/conformance/kit/serial-party.ts';
import type { HookCall, HookFields, Row, SinkHooks, SinkOptions } from '../../sink/index.ts';
import { type Provider, storeOver } from './parties.ts';
import { scene } from './scene.ts';

const fakeClock = fakeClockForEachTest({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });

const notNow = (): 'not now' => 'not now';
const silent = () => new Promise<never>(() => {});
const pass = (ms: number) => fakeClock().tickAsync(ms);

/** Its journal answers at once, so only the faked timers take time. */
function started(hooks: (provider: Provider) => Partial<SinkOptions['hooks']>, rows = new Map<string, Row>()) {
  const write = async (written: readonly Row[]) => {
    for (const row of written)
      if (row.value === null) rows.delete(row.key);
      else rows.set(row.key, row);
  };
  const journal = { load: storeOver(rows).load, write };
  return scene((provider) => ({ journal, retryMs: 1_000, hooks: { ...provider, ...hooks(provider) } }), rows);
}

describe('one order, whose prepare is repeated every second for a minute,', () => {
  async function holdsAfterAMinute(
    hooks: Parameters<typeof started>[0],
    trouble: (log: { isDown: boolean }, moment: string) => void,
  ) {
    let holds = 0;
    const kit = await started((provider) => {
      const own = { ...provider, ...hooks(provider) };
      const reserve = (call: HookFields) => {
        holds++;
        trouble(kit.log, 'reserve');
        return own.reserve?.(call) ?? 'unknown';
      };
      return { ...own, reserve };
    });
    const child = kit.issue();
    await kit.sink.handle('sink.stage', child);
    await pass(0);
    for (let second = 0; second < 60; second++, await pass(1_000)) {
      trouble(kit.log, 'prepare');
      await expect(kit.sink.handle('sink.prepare', child)).rejects.toMatchObject({ data: expect.anything() });
    }
    return { ...kit, child, holds };
  }

  test('gets one hold while the log is away, and its promise once that is back', async () => {
    const { holds, log, sink, child } = await holdsAfterAMinute(
      () => ({}),
      (log, moment) => moment === 'prepare' && Object.assign(log, { isDown: true }),
    );
    log.isDown = false;
    expect([holds, await sink.handle('sink.prepare', child)]).toMatchObject([1, { decision: 'PREPARED' }]);
  });

  test('gets six holds if the log fails only after each reserve', async () => {
    const { holds } = await holdsAfterAMinute(
      () => ({}),
      (log, moment) => Object.assign(log, { isDown: moment === 'reserve' }),
    );
    expect(holds).toBe(6);
  });

  test('gets three holds if the provider confirms neither reserves nor releases', async () => {
    const { holds } = await holdsAfterAMinute(
      () => ({ reserve: () => 'unknown', release: notNow }),
      () => {},
    );
    expect(holds).toBe(3);
  });
});

test('with a thousand releases owed, nothing more is reserved', async () => {
  const reserve = vi.fn(() => 'unknown' as const);
  const { sink, issue } = await started(() => ({ reserve, release: notNow }));
  for (let order = 0; order < 1_010; order++) {
    const child = issue();
    await sink.handle('sink.stage', child);
    await sink.handle('sink.prepare', child).catch(() => {});
  }
  expect(reserve).toHaveBeenCalledTimes(1_000);
});

test('300 open posts make 64 calls a second, hold up no new child, and are all paid afterwards', async () => {
  let isAway = true;
  const lookup = vi.fn();
  const { provider, prepared, commit } = await started((each) => ({
    post: (call) => (isAway && call.compositeId !== healthy ? 'unknown' : each.post(call)),
    lookup: lookup.mockImplementation((call) => (isAway ? 'unknown' : each.lookup(call))),
  }));
  let healthy = '';
  for (let order = 0; order < 300; order++) await commit(await prepared());
  await pass(10_000);
  expect(lookup).toHaveBeenCalledTimes(640);
  const child = await prepared();
  healthy = child.compositeId;
  expect(await commit(child)).toMatchObject({ decision: 'EFFECTUATED' });
  isAway = false;
  await pass(2_000);
  expect([...provider.effects.values()]).toEqual(Array.from({ length: 301 }, () => 1));
});

test('hooks that serve one call at a time catch up with 100 posts after a pause', async () => {
  const party = serialParty(300);
  const { prepared, commit, sink, provider } = await started(({ post, lookup }) => ({
    post: (call) => party.serve(() => post(call)),
    lookup: (call) => party.serve(() => lookup(call)),
  }));
  const children = await Promise.all(Array.from({ length: 100 }, () => prepared()));
  party.pauseFor(20_000);
  for (const child of children) void commit(child);
  await pass(180_000);
  expect([provider.effects.size, await sink.handle('sink.list', {})]).toEqual([100, { children: [] }]);
});

test('300 promises that are due during a pause of the log have 64 calls open, and all end afterwards', async () => {
  const [party, { calls, call }] = [serialParty(50), timingOut(10_000)];
  const { prepared, issue, log, provider } = await started(() => ({}));
  await Promise.all(Array.from({ length: 300 }, () => prepared(issue(1_000))));
  const { read, write } = log;
  log.read = (register) => call(party.serve(() => read(register)));
  log.write = (...given) => call(party.serve(() => write(...given)));
  party.pauseFor(30_000);
  await pass(90_000);
  expect([calls.most, provider.held.size]).toEqual([64, 0]);
});

test('one broken connection to the log puts one of 300 due promises into HOLD, and not all that wait', async () => {
  const { prepared, issue, log, provider, alerts } = await started(() => ({}));
  await Promise.all(Array.from({ length: 300 }, () => prepared(issue(1_000))));
  const { read } = log;
  const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  log.read = vi
    .fn<typeof read>((register) => after(50).then(() => read(register)))
    .mockImplementationOnce(() => after(20).then(() => Promise.reject(new Error('connection reset'))));
  await pass(5_000);
  expect([alerts.length, provider.held.size]).toEqual([1, 0]);
});

test('commits that come faster than a silent provider lets them end do not put off a stop', async () => {
  const { sink, prepared, commit } = await started(() => ({ post: silent, lookup: silent }));
  const child = await prepared();
  const answers: Promise<unknown>[] = [];
  for (let second = 0; second < 125; second++, await pass(1_000))
    answers.push(commit(child).catch((error) => error.data));
  const closed = vi.fn();
  void sink.close().then(closed);
  await pass(10_000);
  expect(closed).toHaveBeenCalled();
  expect((await Promise.all(answers)).at(-1)).toEqual({ kind: 'indefinite', reasonCode: 'CLOSED' });
});

test('equal messages share a turn, and of different ones only 64 wait', async () => {
  const post = vi.fn<SinkHooks['post']>(notNow).mockImplementationOnce(silent);
  const { sink, prepared, commit } = await started(() => ({ post }));
  const child = await prepared();
  const equal = Array.from({ length: 100 }, () => commit(child));
  const different = Array.from({ length: 100 }, (_, decisionEvidence) =>
    sink.handle('sink.commit', { ...child, decisionEvidence }),
  );
  const refused = Promise.allSettled(different).then((all) => all.filter(({ status }) => status === 'rejected').length);
  await pass(10_000);
  expect(await Promise.all(equal)).toMatchObject(equal.map(() => ({ decision: 'POSTING' })));
  const closing = pass(2_000).then(sink.close);
  expect(await refused).toBe(100 - 63);
  await closing;
});

describe('each alert, and the list after a restart, have the child and the key that the hooks got:', () => {
  test.each([
    ['EF-048', 'HOLD', undefined, {}],
    ['UNPOSTED', 'POSTING', 'COMMIT', { post: notNow }],
    ['UNRELEASED', 'RELEASING', 'ABORT', { release: notNow }],
    ['CANNOT_POST', 'CANNOT_POST', 'COMMIT', { post: (): 'refused' => 'refused' }],
  ] as const)('%s', async (reasonCode, state, decision, hooks) => {
    const [rows, reserve] = [new Map<string, Row>(), vi.fn((_: HookCall) => 'done' as const)];
    const first = await started(() => ({ ...hooks, reserve }), rows);
    const { compositeId, childId } = await first.prepared(first.issue(1_000));
    const names = {
      compositeId,
      childId,
      key: new URLSearchParams(formOfHookCall(reserve.mock.lastCall?.[0] as HookCall)).get('key'),
    };
    if (decision === undefined) first.log.isDown = true;
    else first.log.decided.set(compositeId, decision);
    await pass(62_000);
    await first.sink.close();
    const second = await started(() => hooks, rows);
    second.log.isDown = true;
    await pass(3_000);
    for (const { alerts } of [first, second]) expect(alerts).toMatchObject([{ ...names, reasonCode }]);
    expect(await second.sink.handle('sink.list', {})).toMatchObject({ children: [{ ...names, state }] });
  });
});

test('a child that the journal has lost is listed and raised after a restart, until it is settled', async () => {
  const rows = new Map<string, Row>();
  const first = await started(() => ({}), rows);
  const child = first.issue();
  await expect(first.commit(child)).rejects.toMatchObject({ data: { reasonCode: 'JOURNAL_LOSS' } });
  await first.sink.close();
  const { sink, alerts } = await started(() => ({}), rows);
  await pass(1_000);
  const names = { compositeId: child.compositeId, childId: child.childId, handleId: child.handle.handleId };
  expect(alerts).toMatchObject([{ ...names, reasonCode: 'JOURNAL_LOSS' }]);
  expect(await sink.handle('sink.list', {})).toMatchObject({ children: [{ ...names, state: 'JOURNAL_LOSS' }] });
  expect([await sink.handle('sink.settle', child), await sink.handle('sink.settle', child)]).toEqual([
    { settled: true },
    { settled: false },
  ]);
  expect(await sink.handle('sink.list', {})).toEqual({ children: [] });
});

test('a repeated post follows its look-up at once, however many others wait', async () => {
  const waits: number[] = [];
  const lookedUpAt = new Map<string, number>();
  const { prepared, commit } = await started(() => ({
    lookup({ idempotencyKey }) {
      lookedUpAt.set(idempotencyKey, Date.now());
      return 'absent';
    },
    post({ idempotencyKey }) {
      waits.push(Date.now() - (lookedUpAt.get(idempotencyKey) ?? Date.now()));
      return 'unknown';
    },
  }));
  for (let order = 0; order < 140; order++) await commit(await prepared());
  await pass(3_000);
  expect(Math.max(...waits)).toBe(0);
  expect(waits).toHaveLength(140 + 3 * 64);
});
