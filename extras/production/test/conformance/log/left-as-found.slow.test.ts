/** A run leaves a server that ran before it as it was: its data, its process and its standby. */
import { execFileSync, execSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import { afterAll, expect, test, vi } from 'vitest';
import { folder } from '../../../../../test/bin/folder.ts';
import { IS_FULL } from '../../../../../test/level.ts';
import { broken, judged, wrongAt } from './judged.ts';
import { PASSWORD, portOf, Servers, type StartedBy } from './servers.ts';

const servers = new Servers();
const cwd = folder();
afterAll(() => {
  servers.end();
  cwd.remove();
});

const redisCli = (server: StartedBy, ...words: readonly string[]) =>
  execFileSync('redis-cli', ['-p', String(portOf(server)), ...words], { encoding: 'utf8' }).trim();

/** Interrupts the case once `isReached` holds. */
async function interrupted(
  server: Parameters<typeof judged>[0],
  id: string,
  isReached: () => boolean | Promise<boolean>,
) {
  const end = new AbortController();
  const result = judged(server, [id], end.signal);
  await vi.waitUntil(isReached, { timeout: 60_000, interval: 20 }).finally(() => end.abort('interrupted'));
  expect(broken(await result)).toEqual([`${id}: interrupted`]);
}

test("keys of the user's stay, and those of a run go, also in the middle of a network fault", async () => {
  const redis = await servers.running(await servers.redis());
  const theirs = `finality:sha256:${'1'.padStart(64, '0')}:doctor.composite-1`;
  redisCli(redis, 'set', theirs, 'theirs');
  expect(cwd.finality(['doctor', 'log', redis.url]).out).toContain('the first write is answered won');
  await interrupted({ url: redis.url }, 'reply-is-lost', () => redisCli(redis, 'dbsize') !== '1');
  expect([redisCli(redis, 'keys', '*'), redisCli(redis, 'get', theirs)]).toEqual([theirs, 'theirs']);
});

const printed = (program: string, ...args: readonly string[]) =>
  execFileSync(program, args, { encoding: 'utf8' }).split('\n').filter(Boolean);

type Row = readonly [string, () => Promise<StartedBy>, (port: number) => Promise<readonly unknown[]>];
const POSTGRES: Row = [
  'PostgreSQL',
  () => servers.postgres(),
  async (port) =>
    printed('psql', `postgres://finality@127.0.0.1:${port}/postgres`, '-Atc', 'TABLE pg_stat_user_tables'),
];
const OTHERS: readonly Row[] = [
  [
    'MariaDB',
    () => servers.mysql('mariadb'),
    async (port) =>
      printed('mariadb', '-h127.0.0.1', `-P${port}`, '-uapp', `-p${PASSWORD}`, '-Ne', 'SHOW TABLES', 'test'),
  ],
  [
    'etcd',
    () => servers.etcd(),
    async (port) => {
      const everything = JSON.stringify({ key: 'AA==', range_end: 'AA==' });
      const response = await fetch(`http://127.0.0.1:${port}/v3/kv/range`, { method: 'POST', body: everything });
      return ((await response.json()) as { readonly kvs?: readonly unknown[] }).kvs ?? [];
    },
  ],
  [
    'NATS',
    () => servers.nats(),
    async (port) => {
      const connection = await connect({ port });
      return new Kvm(connection as never)
        .list()
        .next()
        .finally(() => connection.close());
    },
  ],
];

if (IS_FULL)
  test.each([POSTGRES, ...OTHERS])(
    '%s holds nothing after doctor and an interrupted case',
    async (_, make, contents) => {
      const server = await servers.running(await make());
      await wrongAt(server.url);
      await interrupted({ url: server.url }, 'reply-is-lost', async () => (await contents(portOf(server))).length > 0);
      expect(await contents(portOf(server))).toEqual([]);
      await server.stop();
    },
  );

test('a server is not killed if --start-cmd would start it with other data', async () => {
  const redis = await servers.running(await servers.redis());
  redisCli(redis, 'set', 'theirs', 'in memory only');
  const kill = `redis-cli -p ${portOf(redis)} shutdown nosave`;
  expect(broken(await judged({ ...redis, kill }, ['crash-keeps-decisions']))).toEqual([
    expect.stringContaining('it ran before the test'),
  ]);
  expect(redisCli(redis, 'keys', '*')).toBe('theirs');
});

test('a server that ran before runs after the command, and after an interrupt while it was down', async () => {
  const data = servers.folderFor('daemon');
  mkdirSync(data);
  const made = await servers.redis('--appendonly yes --appendfsync always --daemonize yes', `--pidfile ${data}/pid`);
  const redis = await servers.running({ ...made, start: made.start.replace('$FINALITY_DATA_DIR', data) });
  try {
    redisCli(redis, 'set', 'theirs', '1');
    const kill = `kill -9 $(cat ${data}/pid)`;
    const options = ['--start-cmd', redis.start, '--kill-cmd', kill, '--case', 'crash-keeps-decisions'];
    expect(cwd.finality(['test', 'log', redis.url, ...options]).code).toBe(0);
    expect(redisCli(redis, 'keys', '*')).toBe('theirs');
    const slow = { ...redis, kill: `${kill}; touch ${data}/killed; sleep 1` };
    await interrupted(slow, 'crash-keeps-decisions', () => existsSync(join(data, 'killed')));
    expect(redisCli(redis, 'keys', '*')).toBe('theirs');
  } finally {
    execSync(`kill -9 $(cat ${data}/pid)`);
  }
});

test('a standby that was cut off is healed after an interrupt', async () => {
  const redis = await servers.running(await servers.redis());
  const told = servers.folderFor('told');
  const commands = { cut: `echo cut >${told}; sleep 1`, heal: `echo heal >>${told}` };
  const standby = `127.0.0.1:${portOf(redis)}`;
  await interrupted({ url: redis.url, standby, ...commands }, 'cut-off-node-says-no-empty', () => existsSync(told));
  expect(readFileSync(told, 'utf8')).toBe('cut\nheal\n');
});
