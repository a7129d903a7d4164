/** A sink promises under one journal only, so that two replicas cannot pay one order twice. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  type ClaimPorts,
  type ClaimRegister,
  claimRegisterOf,
  winsClaim,
} from '../../../../conformance/kit/sink/claim-protocol.ts';
import type { SinkIdClaim } from '../../../../conformance/kit/sink/journal.ts';
import type { Row, SinkOptions } from '../../../../extras/production/sink/index.ts';
import { MemoryLog, ped, SINK_ID, storeOver } from '../kit/parties.ts';
import { scene } from '../kit/scene.ts';

const CLAIM = claimRegisterOf(SINK_ID).compositeId;
const REFUSED = { data: { kind: 'indefinite', reasonCode: 'ANOTHER_JOURNAL' } };

const nextChild = ped();
/** The first one is that of each scene. */
nextChild();

const replica = (log: SinkOptions['log'], rows = new Map<string, Row>()) => scene(() => ({ log }), rows);

async function claimedLog(rows = new Map<string, Row>()): Promise<MemoryLog> {
  const log = new MemoryLog();
  const first = await replica(log, rows);
  await first.prepared();
  await first.sink.close();
  return log;
}

/** Whether a sink that is started with this log and this journal promises a new child. */
async function promisesWith(log: SinkOptions['log'], rows: Map<string, Row>): Promise<boolean> {
  const { sink, prepared } = await replica(log, rows);
  const [outcome] = await Promise.allSettled([prepared(nextChild())]);
  await sink.close();
  return outcome.status === 'fulfilled';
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

test('a log that serves only its composites keeps working, with a warning and an alert', async () => {
  const [log, warn] = [new MemoryLog(), vi.fn()];
  const read: typeof log.read = (register) =>
    register.compositeId === CLAIM ? Promise.reject(new Error('no such composite')) : log.read(register);
  const { prepared, alerts } = await scene(() => ({ log: { read, write: log.write }, warn }));
  await prepared();
  await vi.waitFor(() => expect(alerts).toMatchObject([{ compositeId: '', reasonCode: 'JOURNAL_UNCLAIMED' }]));
  expect(warn.mock.lastCall?.[0]).toBe('a second journal of this sink would not be noticed');
});

test('a journal that was given another log for a while goes on with its own', async () => {
  const rows = new Map<string, Row>();
  const [own, empty] = ['own', 'empty'].map((identity) => Object.assign(new MemoryLog(), { identity }));
  for (const log of [own, empty, own]) expect(await promisesWith(log as MemoryLog, rows)).toBe(true);
  expect(await promisesWith(empty as MemoryLog, new Map())).toBe(false);
});

test('a journal goes on with a log in this process that has begun to name itself', async () => {
  const rows = new Map<string, Row>();
  const log = Object.assign(await claimedLog(rows), { identity: 'named' });
  expect(await promisesWith(log, rows)).toBe(true);
});

test('a second journal that a flaky log has let through is noticed at a later prepare', async () => {
  const log = await claimedLog();
  let isFlaky = true;
  const read: typeof log.read = (register) =>
    isFlaky && register.compositeId === CLAIM ? Promise.reject(new Error('connection reset')) : log.read(register);
  const { prepared, alerts } = await replica({ read, write: log.write });
  await prepared();
  isFlaky = false;
  await prepared().catch(() => {});
  await vi.waitFor(() =>
    expect(alerts).toMatchObject([{ reasonCode: 'JOURNAL_UNCLAIMED' }, { reasonCode: 'ANOTHER_JOURNAL' }]),
  );
  await expect(prepared()).rejects.toMatchObject(REFUSED);
});

test('a journal whose write has failed does not take the claim of a later one for its own', async () => {
  const [log, rows] = [new MemoryLog(), new Map<string, Row>()];
  const write = vi.fn().mockRejectedValue(new Error('the log is read-only'));
  const { sink } = await replica({ read: log.read, write }, rows);
  await vi.waitFor(() => expect(write).toHaveBeenCalled());
  await sink.close();
  expect(await promisesWith(log, new Map())).toBe(true);
  expect(await promisesWith(log, rows)).toBe(false);
});

test('in any order of calls, and whichever of them fail, at most one journal wins, and one that is alone does', async () => {
  const fates = fc.array(fc.constantFrom('answered', 'answered', 'request lost', 'response lost'));
  const journals = fc.array(fates, { minLength: 1, maxLength: 3 });
  const property = fc.property(fc.scheduler(), journals, async (scheduler, fatesByJournal) => {
    const taken = new Set<ClaimRegister>();
    const take = (register: ClaimRegister) => {
      const outcome = taken.has(register) ? 'refused' : 'won';
      taken.add(register);
      return outcome;
    };

    async function claim([...fatesLeft]: readonly string[]): Promise<boolean> {
      let saved: SinkIdClaim = { phase: 'new' };
      async function call<T>(effect: () => T): Promise<T> {
        await scheduler.schedule(Promise.resolve());
        const fate = fatesLeft.shift();
        if (fate === 'request lost') throw new Error(fate);
        const result = effect();
        if (fate === 'response lost') throw new Error(fate);
        return result;
      }
      const ports: ClaimPorts = {
        isTaken: (register) => call(() => taken.has(register)),
        take: (register) => call(() => take(register)),
        save: (next) =>
          call(() => {
            saved = next;
          }),
      };
      const attempt = async () => winsClaim(ports, saved, !(await ports.isTaken(0)));
      const untilAnswered = (): Promise<boolean> => attempt().catch(untilAnswered);
      return untilAnswered();
    }

    const outcomes = await scheduler.waitFor(Promise.all(fatesByJournal.map(claim)));
    expect(outcomes.filter(Boolean).length).toBeLessThanOrEqual(1);
    expect(outcomes).not.toEqual([false]);
  });
  await fc.assert(property, { numRuns: 300 });
});

const postOnly = (log: SinkOptions['log'], rows = new Map<string, Row>()) =>
  scene(({ post, lookup }) => ({ log, hooks: { post, lookup } }), rows);

async function commitAt({ sink }: Awaited<ReturnType<typeof scene>>, child = nextChild()): Promise<object> {
  await sink.handle('sink.stage', child);
  return sink.handle('sink.commit', child);
}

test('a post-only sink with a new journal does not post a repeated commit again', async () => {
  const [log, child] = [new MemoryLog(), nextChild()];
  expect(await commitAt(await postOnly(log), child)).toMatchObject({ decision: 'EFFECTUATED' });
  const second = await postOnly(log);
  await expect(commitAt(second, child)).rejects.toMatchObject(REFUSED);
  expect(second.provider.effects.size).toBe(0);
});

test('a post-only sink posts while its log is away, and alerts only if its journal has never had a claim', async () => {
  const away = () => Promise.reject(new Error('away'));
  const rows = new Map<string, Row>();
  const first = await postOnly(new MemoryLog(), rows);
  await commitAt(first);
  await first.sink.close();
  const known = await postOnly({ read: away, write: away }, rows);
  const unknown = await postOnly({ read: away, write: away });
  for (const each of [known, unknown]) expect(await commitAt(each)).toMatchObject({ decision: 'EFFECTUATED' });
  await vi.waitFor(() => expect(unknown.alerts).toMatchObject([{ reasonCode: 'JOURNAL_UNCLAIMED' }]));
  expect(known.alerts).toEqual([]);
});
