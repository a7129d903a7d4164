/** What the suite cannot see of the kit: its journal, its own clock, and hooks that misbehave. */
import { readFileSync } from 'node:fs';
import { setImmediate as breathe } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import type { HookCall, Row, SinkOptions } from '../../sink/index.ts';
import { KEYS, Provider, ped, storeOver } from './parties.ts';
import { STILL, scene } from './scene.ts';

const statesIn = (rows: ReadonlyMap<string, Row>): readonly string[] =>
  [...rows.values()].flatMap(({ value }) => JSON.parse(String(value)).state ?? []);

describe('the journal', () => {
  test('holds the record of a step before a hook is called for it, and before it is answered', async () => {
    const rows = new Map<string, Row>();
    const seen: string[] = [];
    function note<T>(what: string, value: T): T {
      seen.push(`${what}: ${statesIn(rows)}`);
      return value;
    }
    const { prepared, commit } = await scene(
      (provider) => ({
        hooks: {
          ...provider,
          reserve: (call) => note('reserve', provider.reserve(call)),
          post: (call) => note('post', provider.post(call)),
        },
      }),
      rows,
    );
    note('answer', await commit(note('answer', await prepared())));
    expect(seen).toEqual(['reserve: RESERVING', 'answer: PREPARED', 'post: POSTING', 'answer: EFFECTUATED']);
  });

  test('that fails stops the sink: no hook is called and nothing is answered any more', async () => {
    const store = storeOver(new Map());
    const write = vi.fn(store.write);
    const { sink, provider, prepared, commit } = await scene(() => ({ journal: { ...store, write } }));
    const child = await prepared();
    write.mockRejectedValueOnce(new Error('the disk is full'));
    const indefinite = { data: { kind: 'indefinite' } };
    await expect(commit(child)).rejects.toMatchObject(indefinite);
    await expect(commit(child)).rejects.toMatchObject(indefinite);
    await expect(sink.handle('sink.status', child)).rejects.toMatchObject(indefinite);
    expect([(await sink.failed).message, provider.effects.size]).toEqual(['the disk is full', 0]);
  });

  test('takes many children in one write, and keeps none in memory that is finished', async () => {
    const rows = new Map<string, Row>();
    const store = storeOver(rows);
    const [write, read] = [vi.fn(store.write), vi.fn(store.read)];
    const { sink, issue, prepared, commit } = await scene(() => ({ journal: { ...store, write, read } }), rows);
    const children = Array.from({ length: 50 }, () => issue());
    await Promise.all(children.map(async (child) => commit(await prepared(child))));
    expect(write.mock.calls.length).toBeLessThan(15);
    expect((await store.load('live')).map(({ key }) => key)).toEqual([
      '["about","journal"]',
      '["counters","reservations"]',
      ...children.map((_, index) => `["decisions","${index}"]`),
    ]);
    read.mockClear();
    expect(await sink.handle('sink.status', children[0])).toMatchObject({ state: 'EFFECTUATED' });
    expect(read.mock.calls.flat(2)).toHaveLength(1);
  });

  const golden = new URL('../../../../test/golden/sink-journal.v1.ndjson', import.meta.url);
  const goldenRows = (change = (line: string) => line) =>
    new Map(
      readFileSync(golden, 'utf8')
        .trim()
        .split('\n')
        .map((line) => {
          const { key, value, live } = JSON.parse(change(line));
          return [JSON.stringify(key), { key: JSON.stringify(key), value: JSON.stringify(value), isLive: live }];
        }),
    );

  test('is written as its golden file has it', async () => {
    const rows = new Map<string, Row>();
    const issue = ped(0);
    const { sink, log, prepared, commit } = await scene(
      (provider) => ({ clock: STILL, hooks: { ...provider, release: () => 'not now' } }),
      rows,
    );
    await commit(await prepared(issue()));
    const aborted = await prepared(issue());
    log.decided.set(aborted.compositeId, 'ABORT');
    await sink.handle('sink.abort', aborted);
    await prepared(issue());
    await sink.handle('sink.revoke', { handleId: 'stolen', generation: 2 });
    const lines = [...rows.values()].map(
      ({ key, value, isLive }) => `{"key":${key},"live":${isLive},"value":${value}}\n`,
    );
    await expect(lines.join('')).toMatchFileSnapshot('../../../../test/golden/sink-journal.ndjson');
  });

  test('of version 1 is read: what is over stays over, and what is owed is done', async () => {
    const issue = ped(0);
    const [posted, aborted, open] = [issue(), issue(), issue()];
    const release = vi.fn(({ reservationReference }: HookCall) => (reservationReference ? 'done' : 'unknown'));
    const { provider, reaches, commit } = await scene((each) => ({ hooks: { ...each, release } }), goldenRows());
    await Promise.all([reaches(aborted, 'RELEASED'), reaches(open, 'RELEASED')]);
    expect(await commit(posted)).toMatchObject({ decision: 'EFFECTUATED' });
    expect(release.mock.calls.map(([{ childId }]) => childId).sort()).toEqual([aborted.childId, open.childId]);
    expect(provider.effects.size).toBe(0);
  });

  test('of a later release, or of another sink, is refused', async () => {
    const later = goldenRows((line) => line.replace('"version":1,"sinkId"', '"version":2,"sinkId"'));
    await expect(scene(undefined, later)).rejects.toThrow(/has version 2, and this release reads version 1/);
    await expect(scene(() => ({ sinkId: 'hotel' }), goldenRows())).rejects.toThrow(
      /of the sink "bank", not of "hotel"/,
    );
  });
});

describe('on the clock of the machine', () => {
  test('a promise ends by its timer, after HOLD and one alert; one of 30 days stands', async () => {
    const { sink, provider, log, alerts, issue, prepared, reaches } = await scene();
    const [long, short] = [await prepared(issue(30 * 24 * 3_600_000)), await prepared(issue(50))];
    log.isDown = true;
    await reaches(short, 'HOLD');
    log.isDown = false;
    await reaches(short, 'RELEASED');
    expect(await sink.handle('sink.status', long)).toMatchObject({ state: 'PREPARED' });
    const decided = [short, long].map(({ compositeId }) => log.decided.get(compositeId));
    expect([provider.held.size, decided]).toEqual([1, ['ABORT', undefined]]);
    expect(alerts).toMatchObject([{ compositeId: short.compositeId, reasonCode: 'EF-048' }]);
  });

  test('an alert that fails is raised again, and only then is a refused post over', async () => {
    const alert = vi.fn().mockRejectedValueOnce(new Error('the pager is down'));
    const { prepared, commit, reaches } = await scene((each) => ({ alert, hooks: { ...each, post: () => 'refused' } }));
    const child = await prepared();
    expect(await commit(child)).toMatchObject({ decision: 'POSTING' });
    await reaches(child, 'CANNOT_POST');
    expect(alert).toHaveBeenCalledTimes(2);
  });

  test('closing waits for a post that has begun, and refuses what comes later', async () => {
    const rows = new Map<string, Row>();
    let closing: Promise<void> | undefined;
    const post = () => {
      closing = sink.close();
      return breathe('done' as const);
    };
    const { sink, prepared, commit } = await scene((provider) => ({ hooks: { ...provider, post } }), rows);
    const child = await prepared();
    void commit(child);
    await vi.waitFor(() => expect(closing).toBeDefined());
    await closing;
    expect(statesIn(rows)).toEqual(['EFFECTUATED']);
    await expect(commit(child)).rejects.toMatchObject({ data: { kind: 'definite' } });
  });
});

test('closing waits for a call that has no turn, so that nothing is written to a closed journal', async () => {
  const rows = new Map<string, Row>();
  const atClose: number[] = [];
  const close = async () => void atClose.push(rows.size);
  const { sink, issue } = await scene(() => ({ journal: { ...storeOver(rows), close } }));
  const staging = sink.handle('sink.stage', issue());
  await Promise.resolve();
  await Promise.all([sink.close(), staging]);
  expect(atClose).toEqual([2]);
});

describe('a hook', () => {
  test.each([
    ['throws', () => Promise.reject(new Error('reset')), 'reset'],
    ['never answers', () => new Promise(() => {}), 'no answer within 20 ms'],
    ['gives the answer of another hook', () => 'absent', 'its answer is none of'],
    ['forgets to answer', () => undefined, 'its answer is none of'],
  ])('that %s may have reserved, so the kit releases', async (_, answer, said) => {
    const warn = vi.fn();
    const { sink, provider, issue } = await scene((each) => {
      const reserve = (call: HookCall) => each.reserve(call) && (answer() as never);
      return { hooks: { ...each, reserve }, timeoutMs: 20, warn };
    });
    const child = issue();
    await sink.handle('sink.stage', child);
    await expect(sink.handle('sink.prepare', child)).rejects.toMatchObject({ data: { kind: 'definite' } });
    expect([provider.held.size, warn.mock.calls[0]?.[1].message]).toEqual([0, expect.stringContaining(said)]);
  });

  test('is told how long to hold, gets the reference of its hold back, and cannot change the act', async () => {
    const calls: HookCall[] = [];
    const reserve = (call: HookCall) => {
      calls.push(structuredClone(call));
      Object.assign(call.act, { changed: true });
      return { outcome: 'done', reference: 'pi_1' } as const;
    };
    const post = (call: HookCall) => {
      calls.push(call);
      return 'done' as const;
    };
    const { issue, prepared, commit } = await scene((each) => ({ hooks: { ...each, reserve, post }, graceMs: 7 }));
    const child = await prepared(issue(60_000));
    await commit(child);
    expect(calls.map(({ holdMs, reservationReference, act }) => [holdMs, reservationReference, act])).toEqual([
      [60_007, '', child.act],
      [60_007, 'pi_1', child.act],
    ]);
  });
});

test('a webhook about another key proves nothing, although that key begins like its own', async () => {
  const lookup = vi.fn(() => 'done' as const);
  const hooks = (provider: Provider) => ({ ...provider, post: () => 'unknown' as const, lookup });
  const { sink, prepared, commit } = await scene((provider) => ({ clock: STILL, hooks: hooks(provider) }));
  const child = await prepared();
  await commit(child);
  const states: unknown[] = [];
  for (const idempotencyKey of [`${child.handle.handleId}0`, child.handle.handleId]) {
    await sink.handle('world.event', { eventId: 'e', type: 'effect.accepted', idempotencyKey });
    states.push(await sink.handle('sink.status', child));
  }
  expect(states).toMatchObject([{ state: 'POSTING' }, { state: 'EFFECTUATED' }]);
});

test('with post and lookup alone it has the mitigation profile', async () => {
  const { sink, provider, issue } = await scene(({ post, lookup }) => ({ hooks: { post, lookup } }));
  const child = issue();
  expect(await sink.handle('initialize', {})).toMatchObject({ capabilities: { prepare: false } });
  await sink.handle('sink.stage', child);
  await Promise.all([sink.handle('sink.commit', child), sink.handle('sink.commit', child)]);
  expect([...provider.effects.values()]).toEqual([1]);
});

test.each<[Partial<SinkOptions>, RegExp]>([
  [{ hooks: { ...new Provider(), release: undefined as never } }, /the hook release is missing/],
  [{ sinkId: '' }, /sinkId has 1 to 128/],
  [{ retryMs: 0 }, /retryMs is a whole number/],
  [{ keys: [] }, /none has "use": "ped"/],
  [{ keys: KEYS.map((key) => ({ ...key, d: 'A'.repeat(43) })) }, /keys\.2\.d: is the private half/],
  [{ log: 'redis://127.0.0.1' }, /a decision log is postgres/],
])('bad options are refused, and the journal is closed: %#', async (options, message) => {
  const close = vi.fn(async () => {});
  await expect(scene(() => ({ journal: { ...storeOver(new Map()), close }, ...options }))).rejects.toThrow(message);
  expect(close).toHaveBeenCalledOnce();
});
