/** A sink promises under one journal only, so that two replicas cannot pay one order twice. */
import { expect, test, vi } from 'vitest';
import type { Row, SinkOptions } from '../../kit/sink/index.ts';
import { claimRegisterOf } from '../../kit/sink/journal-claim.ts';
import { MemoryLog, SINK_ID, storeOver } from './parties.ts';
import { scene } from './scene.ts';

const CLAIM = claimRegisterOf(SINK_ID).compositeId;
const REFUSED = { data: { kind: 'indefinite', reasonCode: 'ANOTHER_JOURNAL' } };

const replica = (log: SinkOptions['log'], rows = new Map<string, Row>()) => scene(() => ({ log }), rows);

async function claimedLog(rows = new Map<string, Row>()): Promise<MemoryLog> {
  const log = new MemoryLog();
  const first = await replica(log, rows);
  await first.prepared();
  await first.sink.close();
  return log;
}

test('a second journal reserves nothing, and an operator is told at its start', async () => {
  const { prepared, provider, alerts } = await replica(await claimedLog());
  await vi.waitFor(() => expect(alerts).toMatchObject([{ compositeId: '', reasonCode: 'ANOTHER_JOURNAL' }]));
  await expect(prepared()).rejects.toMatchObject(REFUSED);
  expect(provider.held.size).toBe(0);
});

test('of two journals that start at once, one promises, also after their restarts', async () => {
  const log = new MemoryLog();
  const journals = [new Map<string, Row>(), new Map<string, Row>()];
  for (const life of ['first', 'second']) {
    const replicas = await Promise.all(journals.map((rows) => replica(log, rows)));
    const outcomes = await Promise.allSettled(replicas.map(({ prepared }) => prepared()));
    expect(outcomes.map(({ status }) => status).sort(), life).toEqual(['fulfilled', 'rejected']);
    for (const { sink } of replicas) await sink.close();
  }
});

test('a restored journal takes over, and goes on once it is no longer suspect', async () => {
  const [log, rows] = [await claimedLog(), new Map<string, Row>()];
  const restored = await scene(() => ({ log, journal: { ...storeOver(rows), signOfLoss: 'restored' } }));
  await restored.prepared();
  await restored.sink.close();
  const { prepared, issue, alerts } = await replica(log, rows);
  issue();
  await prepared();
  expect(alerts).toEqual([]);
});

test('a claim whose response is lost does not lock its journal out', async () => {
  const log = new MemoryLog();
  const write = vi.fn(log.write).mockImplementationOnce(async (...given) => {
    await log.write(...given);
    throw new Error('the response is lost');
  });
  const warn = vi.fn();
  await (await scene(() => ({ log: { read: log.read, write }, warn }))).prepared();
  expect(warn.mock.calls.map(([what]) => what)).toEqual(['log.cas failed']);
  await expect((await replica(log)).prepared()).rejects.toMatchObject(REFUSED);
});

test('a second journal that starts during an outage reserves nothing, then or afterwards', async () => {
  const log = Object.assign(await claimedLog(), { isDown: true });
  const { prepared, provider } = await replica(log);
  await expect(prepared()).rejects.toMatchObject({ data: { reasonCode: 'LOG_UNREACHABLE' } });
  log.isDown = false;
  await expect(prepared()).rejects.toMatchObject(REFUSED);
  expect(provider.held.size).toBe(0);
});

test('another sink has a claim of its own', () => {
  expect(claimRegisterOf('hotel').compositeId).not.toBe(CLAIM);
});

test('a log that serves only its composites keeps working, with a warning', async () => {
  const [log, warn] = [new MemoryLog(), vi.fn()];
  const read: typeof log.read = (register) =>
    register.compositeId === CLAIM ? Promise.reject(new Error('no such composite')) : log.read(register);
  await (await scene(() => ({ log: { read, write: log.write }, warn }))).prepared();
  expect(warn.mock.lastCall?.[0]).toBe('a second journal of this sink would not be noticed');
});
