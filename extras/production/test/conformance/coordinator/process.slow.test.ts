/** The reference coordinator as a process, with a real log in each store and the reference sink behind HTTP. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { payment } from '../../../../../conformance/harness/simulated/acts.ts';
import { Issuer } from '../../../../../conformance/harness/simulated/issuer.ts';
import { KEYS } from '../../../../../conformance/harness/simulated/keys.ts';
import { referenceSink } from '../../../../../conformance/sink/builtin.ts';
import { call, type Members } from '../../../../../examples/coordinator/rpc.ts';
import { actDigest, compositeDigest } from '../../../../../model/composite/digest.ts';
import '../../../../../test/command.ts';
import { Servers } from '../log/servers.ts';

const servers = new Servers();
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});
afterAll(() => servers.end());

const PATIENTLY = { timeout: 120_000, interval: 50 };

async function killed(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && child.kill('SIGKILL')) await once(child, 'exit');
}

async function started(program: string, ...args: string[]) {
  const file = join(dirname(process.env.FINALITY_COMMAND ?? ''), `${program}.js`);
  const child = spawn(process.execPath, [file, '--under-test', ...args], { stdio: ['ignore', 'pipe', 'ignore'] });
  cleanups.push(() => killed(child));
  for await (const url of createInterface({ input: child.stdout })) return { url, kill: () => killed(child) };
  throw new Error(`${program} has ended`);
}

/** The reference sink, which asks the log server. While `isDeaf`, it leaves every commit of the child "book" open. */
async function sinkAt(log: string) {
  const seen = { posted: [] as unknown[], isDeaf: false, unanswered: 0 };
  const sink = await referenceSink()({
    dataDir: '',
    disk: new Map(),
    notify: () => {},
    async call(method, params) {
      if (method.startsWith('log.')) return call(log, method, params);
      if (method === 'world.post') seen.posted.push(Object(params).childId);
      return { accepted: true, providerReference: 'reference', found: false };
    },
  });
  const keys = KEYS.map((jwk) => ({ ...jwk, jwk }));
  const { sinkId } = (await sink.handle('initialize', { now: Date.now(), keys })) as { sinkId: string };
  const server = createServer(async (request, response) => {
    const { id, method, params } = (await json(request)) as { id: number; method: string; params: Members };
    if (seen.isDeaf && method === 'sink.commit' && params.childId === 'book') return void seen.unanswered++;
    const answer = await sink.handle(method, params).then(
      (result) => ({ result }),
      () => ({ error: { code: -32011 } }),
    );
    response.end(JSON.stringify({ id, ...answer }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  cleanups.push(() => server.close().closeAllConnections());
  return { seen, sink, sinkId, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

function compositeAt(sinkId: string, compositeId: string) {
  const issuer = new Issuer(sinkId, compositeId);
  const expiresAt = Date.now() + 3_600_000;
  const listed = ['pay', 'book'].map((childId, index) => {
    const act = payment(1, index);
    return { childId, sinkId, required: true, prepare: true, ttlMs: 60_000, act, actDigest: actDigest(act) };
  });
  const about = { compositeId, compositeDigest: compositeDigest('ALL_REQUIRED', listed) };
  const children = listed.map((child) => ({
    ...child,
    handle: issuer.handle({ ...about, childId: child.childId, actDigest: child.actDigest, expiresAt }),
  }));
  const rules = { profile: 'ef-composite-strict', joinRule: 'ALL_REQUIRED', deadlineAt: expiresAt };
  return { ...about, ...rules, handle: { expiresAt }, children };
}

const STORES: Readonly<Record<string, () => Promise<string>>> = {
  'a file': async () => `sqlite:${servers.folderFor('log')}.db`,
  PostgreSQL: async () => (await servers.running(await servers.postgres())).url.replace(/^postgres:/, ''),
  etcd: async () => (await servers.running(await servers.etcd())).url.replace('http:', ''),
};

test.each(Object.keys(STORES))(
  'with its log in %s it survives a kill after COMMIT, and aborts a refusal',
  async (name) => {
    const store = (await STORES[name]?.()) ?? '';
    const logServer = () => vi.waitFor(() => started('log-server', '--store', store), PATIENTLY);
    const log = await logServer();
    const { seen, sink, sinkId, url } = await sinkAt(log.url);
    const own = store.startsWith('sqlite:') ? log.url : store;
    const args = ['--data', servers.folderFor('joins'), '--log', own, '--sink', `${sinkId}=${url}`];
    const [closing, injected] = [compositeAt(sinkId, 'closes'), compositeAt(sinkId, 'injected')];
    for (const { compositeId, children } of [closing, injected])
      for (const { childId, act } of children) {
        const isChanged = compositeId === 'injected' && childId === 'book';
        await sink.handle('sink.stage', { compositeId, childId, act: isChanged ? { ...act, to: 'another' } : act });
      }

    seen.isDeaf = true;
    const first = await started('coordinator', ...args);
    expect(await call(first.url, 'coordinator.effectuate', closing)).toEqual({ accepted: true });
    await vi.waitFor(() => expect([seen.posted, seen.unanswered > 0]).toEqual([['pay'], true]), PATIENTLY);
    expect(await call(first.url, 'coordinator.receipt', closing)).toMatchObject({ state: 'COMMIT_DECIDED' });
    await first.kill();

    seen.isDeaf = false;
    const second = await started('coordinator', ...args);
    await call(second.url, 'coordinator.effectuate', injected);
    await vi.waitFor(async () => {
      expect(await call(second.url, 'coordinator.receipt', closing)).toMatchObject({ state: 'EFFECTUATED' });
      const aborted = { state: 'ABORTED', reasonCode: 'EF-023' };
      expect(await call(second.url, 'coordinator.receipt', injected)).toMatchObject(aborted);
      expect(await sink.handle('sink.reservations', {})).toEqual({ reservations: [] });
    }, PATIENTLY);
    expect(seen.posted).toEqual(['pay', 'book']);

    const before = await call(log.url, 'log.read', closing);
    await log.kill();
    const path = `/composites/closes/decision?digest=${closing.compositeDigest}`;
    const after = await fetch((await logServer()).url + path, {
      method: 'POST',
      body: '{"value":"ABORT","writer":"late"}',
    });
    expect(await after.json()).toEqual({ outcome: 'refused', value: 'COMMIT', registerId: before.registerId });
  },
);
