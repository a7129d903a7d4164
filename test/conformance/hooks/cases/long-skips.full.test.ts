/** Hooks whose books are in the test, and whose retention job also prunes an archive that the test was not given. */
import { connect } from 'node:net';
import { afterAll, expect, test } from 'vitest';
import { type CreateHooks, runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { foreignRedis } from '../../harness/clock/foreign-redis.ts';
import { ledger, wallet } from '../file-wallet.ts';
import { PROGRAMS, warningsIn } from '../run.ts';

const cases = ['hooks-time'];
const { written, remove } = folder();
const WEEK_MS = 7 * 86_400_000;
const { port, socket, archive: archiveNow } = await foreignRedis();
afterAll(remove);

const pruning: CreateHooks = async (setting) => {
  const hooks = await wallet()(setting);
  const [archive, startedAt] = [connect(port, '127.0.0.1').resume(), Date.now()];
  archive.write('PING\r\n');
  const job = setInterval(() => Date.now() > startedAt + WEEK_MS && archive.write('DEL archive\r\n'), 3_600_000);
  const close = () => {
    clearInterval(job);
    archive.destroy();
    Object(hooks).close();
  };
  return { ...hooks, close };
};

test.each([
  [false, ['clock-not-moved:store'], 'kept'],
  [true, [], ''],
])('a function, with longSkips %s', async (longSkips, warnings, archive) => {
  const { result, text } = await runConformance('hooks', pruning, { ledger, cases, longSkips });
  expect([warningsIn(result), archiveNow()], text).toEqual([warnings, archive]);
});

function testApi(run: string) {
  const list = { call: 'GET /holds/{order}', state: '/state', held: ['held'], stands: ['captured'], gone: ['voided'] };
  const prepare = { call: 'POST /holds/{order}', body: { amount: 900 } };
  const file = {
    format: 'composite-finality/effects',
    version: 3,
    cwd: PROGRAMS,
    services: { api: { run, port: 'env:PORT', env: { BOOKS: '{dir}/journal' } } },
    effects: { pay: { prepare, commit: 'POST /holds/{order}/capture', abort: 'POST /holds/{order}/void', list } },
  };
  return runConformance('sink', `hooks:${written('api.json', JSON.stringify(file))}`, { cases });
}

test('a command keeps its archive, and the warning names the server', async () => {
  const job = written(
    'job.cjs',
    `const [archive, startedAt] = [require('node:net').connect(${port}, '127.0.0.1').resume(), Date.now()];
    setInterval(() => Date.now() > startedAt + ${WEEK_MS} && archive.write('DEL archive\\r\\n'), 3_600_000);`,
  );
  const { result, text } = await testApi(`node -r ${job} expiring-api.mjs`);
  expect([warningsIn(result), archiveNow()], text).toEqual([['clock-not-moved:store'], 'kept']);
  expect(text).toContain(`127.0.0.1:${port}`);
});

test.each([
  ['a port', `-p ${port}`, `127.0.0.1:${port}`],
  ['a Unix socket', `-s ${socket}`, socket],
])('a short connection to %s keeps the archive too', async (_, where, address) => {
  const job = written(
    'job.cjs',
    `const redis = (words) => require('node:child_process').execSync('redis-cli ${where} ' + words);
    const startedAt = Date.now();
    redis('PING');
    setInterval(() => Date.now() > startedAt + ${WEEK_MS} && redis('DEL archive'), 3_600_000);`,
  );
  const { result, text } = await testApi(`node -r ${job} expiring-api.mjs`);
  expect([warningsIn(result), archiveNow()], text).toEqual([['clock-not-moved:store'], 'kept']);
  expect(text).toContain(address);
});
