/**
 * Journals and SQLite logs as the release wrote them; `killed` ones as SIGKILL left them. The children are named after
 * their states, and `expected.txt` is what the release itself went on to do. Release 17cb4506 wrote logs by the same code.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import pg from 'pg';
import { afterAll, expect, test, vi } from 'vitest';
import { Issuer } from '../../../../conformance/harness/simulated/issuer.ts';
import { served } from '../../../../test/conformance/hooks/opened.ts';
import { identityOf, openDecisionLog } from '../../log/open-log.ts';
import { type HookCall, openJournal, type SinkClock } from '../../sink/index.ts';
import { Servers } from '../conformance/log/servers.ts';
import { KEYS, SINK_ID } from '../kit/parties.ts';
import { scene } from '../kit/scene.ts';

const [folder, servers] = [mkdtempSync(join(tmpdir(), 'finality-released-')), new Servers()];
const textOf = (name: string): string => readFileSync(join(folder, name), 'utf8');
for (const kind of ['journals', 'logs'])
  cpSync(new URL(`../../../../test/released/178726fc/${kind}`, import.meta.url), folder, { recursive: true });
for (const file of ['killed.sqlite', 'killed.db'].map((name) => join(folder, name))) {
  writeFileSync(`${file}-wal`, gunzipSync(readFileSync(`${file}-wal.gz`)));
  /** The lock of the release's library is an empty folder, which git cannot keep. */
  mkdirSync(`${file}.lock`);
}
afterAll(() => {
  servers.end();
  rmSync(folder, { recursive: true });
});

async function restored(dump: string): Promise<string> {
  const url = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
  const client = await vi.waitFor(() => new pg.Client(url).connect(), 30_000);
  await client.query(textOf(dump)).finally(() => client.end());
  return url;
}

const NOW = Date.parse('2027-01-01');
const clock: SinkClock = {
  now: () => NOW,
  at(time, fire) {
    const timer = time <= NOW ? setImmediate(fire) : undefined;
    return () => clearImmediate(timer);
  },
};

test.each(['journal.sqlite', 'killed.sqlite', 'journal.pg.sql'])('%s goes on as it did', async (name) => {
  const journal = await openJournal(name.endsWith('.sql') ? await restored(name) : `sqlite:${join(folder, name)}`);
  const children = textOf('children.ndjson')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const calls = new Map<string, readonly string[]>();
  const hook =
    <const Answer>(called: string, answer: Answer) =>
    ({ compositeId, idempotencyKey }: HookCall) => {
      calls.set(compositeId, [...(calls.get(compositeId) ?? []), `${called} ${idempotencyKey}`]);
      return answer;
    };
  const hooks = {
    reserve: hook('reserve', 'done'),
    post: hook('post', 'done'),
    release: hook('release', 'done'),
    reverse: hook('reverse', 'done'),
    lookup: hook('lookUp', 'absent'),
  };
  const log = await served((_, response) => response.end('{"result":{"value":"COMMIT","registerId":"test-log"}}'));
  const keys = [...JSON.parse(textOf('keys.json')).keys, ...KEYS.filter(({ alg }) => alg === 'Ed25519')];
  const { sink, alerts } = await scene(() => ({ journal, hooks, log, keys, clock }));
  await sink.handle(
    'sink.commit',
    children.find(({ compositeId }) => compositeId === 'prepared'),
  );
  const lineOf = async (child: HookCall) =>
    `${child.compositeId}: ${Object(await sink.handle('sink.status', child)).state} [${calls.get(child.compositeId) ?? ''}]\n`;
  await vi.waitFor(
    async () => expect((await Promise.all(children.map(lineOf))).join('')).toBe(textOf('expected.txt')),
    20_000,
  );

  const [staged] = children;
  const { signature: _, ...claims } = staged.handle;
  const prepare = (handleId: string) =>
    sink.handle('sink.prepare', {
      ...staged,
      handle: new Issuer(SINK_ID, 'shop', 'Ed25519').handle({ ...claims, handleId }),
    });
  expect([await prepare('h-effectuated'), await prepare('h-revoked'), alerts]).toMatchObject([
    { reasonCode: 'EF-040' },
    { reasonCode: 'EF-041' },
    [],
  ]);
});

test.each([
  ['closed.db', expect.any(String)],
  ['killed.db', 'cc22782d-11f7-4e5d-9a9a-d0c9156db714'],
])('the log %s keeps its decisions and its identity', async (name, identity) => {
  const log = await openDecisionLog(`sqlite:${join(folder, name)}`);
  const commit = (compositeId: string) =>
    log.write({ compositeId, compositeDigest: 'd' }, 'COMMIT', { name: 'two', role: 'coordinator' });
  expect(await identityOf(log)).toEqual(identity);
  expect(await log.read({ compositeId: 'Zoë', compositeDigest: 'd' })).toEqual({ value: 'COMMIT', writer: 'one' });
  expect([await commit('b'), await commit('c')]).toEqual([{ outcome: 'refused', value: 'ABORT' }, { outcome: 'won' }]);
  await log.close?.();
});

test.each(['', '-wal'])('killed.sqlite%s without the other file is known to have lost records', async (end) => {
  const file = join(mkdtempSync(join(folder, 'parted-')), 'journal');
  const stored = readFileSync(
    new URL(`../../../../test/released/178726fc/journals/killed.sqlite${end && '-wal.gz'}`, import.meta.url),
  );
  writeFileSync(file + end, end ? gunzipSync(stored) : stored);
  const journal = await openJournal(`sqlite:${file}`);
  expect((await scene(() => ({ journal }))).alerts).toMatchObject([{ reasonCode: 'JOURNAL_LOSS' }]);
});
