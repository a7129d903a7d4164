/** The other tests use Debian's servers, which are years old. Here a right and a faulty service meet the newest ones of conda-forge. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { isListening } from '../../../../conformance/io/address.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../../test/free-port.ts';
import { failedIn, fileOf, only, reasonIn, tester } from '../tested.ts';
import { mysql, postgres, redis, served } from './files.ts';

const { tested, written } = tester();
/** Under root, the servers run as another user. */
const folder = mkdtempSync(join(tmpdir(), 'newest-servers-'));
chmodSync(folder, 0o755);
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => void vi.unstubAllEnvs());

const VALKEY = 'valkey-server=9.1.0';

/** Returns the folder of its programs. */
function installed(spec: string): string {
  const prefix = join(folder, spec.replace(/=.*/, ''));
  if (!existsSync(prefix))
    execFileSync('micromamba', ['create', '-qy', '-p', prefix, '--override-channels', '-c', 'conda-forge', spec]);
  return join(prefix, 'bin');
}

const putFirst = (programs: string) => vi.stubEnv('PATH', `${programs}${delimiter}${process.env.PATH}`);

async function expectBothJudged(store: object): Promise<void> {
  const entry = (STYLE: string) =>
    tested({ ...served('entry.mjs', { STYLE }), ...store }, { only: 'request-lost', jobs: 1 });
  const right = await entry('reports');
  expect(right.exitCode, right.text).toBe(0);
  const faulty = await entry('swallows');
  expect(failedIn(faulty.result), faulty.text).toEqual(['EFFECT-ACK.entry']);
}

test('PostgreSQL 18', () => {
  putFirst(installed('postgresql=18.6'));
  return expectBothJudged(postgres());
});

/** It installs itself as `redis-server` too. */
test('Valkey 9', () => {
  putFirst(installed(VALKEY));
  return expectBothJudged(redis());
});

test('a lock that DELIFEQ releases is known as a lock', async () => {
  putFirst(installed(VALKEY));
  const { database: _, ...wallet } = fileOf('wallet');
  const locker = (STYLE: string) => ({
    ...wallet,
    serve: { run: 'node locker.mjs', port: 'env:PORT' },
    env: { STYLE, RELEASE: 'delifeq' },
    redis: { env: 'REDIS_URL' },
    books: { credit: 'GET /{order}' },
    ...only('kill-after', 'request-lost'),
  });
  const right = await tested(locker('lock'), { jobs: 1 });
  expect(right.exitCode, right.text).toBe(0);
  const faulty = await tested(locker('lock-without-expiry'), { jobs: 1, failFast: true });
  expect(reasonIn(faulty.result, 'EFFECT-ENDS'), faulty.text).toBe('redis/lock-left');
});

test('MySQL 9, without TLS, at which nobody has logged in yet', async () => {
  const [mysqld, port] = [join(installed('mysql-server=9.6.0'), 'mysqld'), await freePort()];
  const common = ['--no-defaults', `--user=${userInfo().username}`, `--datadir=${join(folder, 'data')}`];
  const first = written(
    "create user shop identified by 'secret';\ngrant all on *.* to shop with grant option;\n",
    'first.sql',
  );
  execFileSync(mysqld, [...common, '--initialize-insecure'], { stdio: 'ignore' });
  const own = ['--bind-address=127.0.0.1', `--port=${port}`, `--socket=${join(folder, 'socket')}`, '--mysqlx=0'];
  const server = spawn(mysqld, [...common, ...own, `--init-file=${first}`], { stdio: 'ignore' });
  const exited = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await exited;
  });
  expect(await waitUntil(() => isListening({ host: '127.0.0.1', port }), 180_000)).toBe(true);
  vi.stubEnv('TEST_SERVER', `mysql://shop:secret@127.0.0.1:${port}`);
  const store = mysql();
  await expectBothJudged({ ...store, database: { ...store.database, server: 'env:TEST_SERVER' } });
});
