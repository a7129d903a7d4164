/** Hooks whose books are in the test, and whose retention job also prunes an archive that the test was not given. */
import { execFileSync } from 'node:child_process';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { isListening } from '../../../../conformance/io/address.ts';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../../conformance/io/free-port.ts';
import { type CreateHooks, runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { ledger, wallet } from '../file-wallet.ts';
import { PROGRAMS, warningsIn } from '../run.ts';

const cases = ['hooks-time'];
const { path, written, remove } = folder();
const WEEK_MS = 7 * 86_400_000;
const port = await freePort();
const redis = (...words: string[]) => execFileSync('redis-cli', ['-p', `${port}`, ...words], { encoding: 'utf8' });

/** As a daemon, the server descends from no process of the test. */
beforeAll(async () => {
  const options = { port, bind: '127.0.0.1', dir: path, daemonize: 'yes', pidfile: join(path, 'pid') };
  execFileSync(
    'redis-server',
    Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]),
  );
  await waitUntil(() => isListening({ host: '127.0.0.1', port }), 30_000);
});
beforeEach(() => void redis('SET', 'archive', 'kept'));
afterAll(() => {
  redis('SHUTDOWN', 'NOSAVE');
  remove();
});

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
  expect([warningsIn(result), redis('GET', 'archive').trim()], text).toEqual([warnings, archive]);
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
  expect([warningsIn(result), redis('GET', 'archive').trim()], text).toEqual([['clock-not-moved:store'], 'kept']);
  expect(text).toContain(`port ${port}`);
});

test('a file from before the run counts if it is open as a database is, and not if it is a log', async () => {
  /** Nothing writes to this file. One that the test makes would be younger than the run. */
  const old = join(PROGRAMS, 'expiring-api.mjs');
  const asDatabase = await testApi(`node expiring-api.mjs 9<>${old}`);
  expect(warningsIn(asDatabase.result), asDatabase.text).toEqual(['clock-not-moved:store']);
  const asLog = await testApi(`node expiring-api.mjs 9>>${old}`);
  expect(warningsIn(asLog.result), asLog.text).toEqual([]);
});
