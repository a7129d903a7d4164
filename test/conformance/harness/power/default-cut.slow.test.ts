/** One case of hooks, of a sink and of a coordinator cuts the power without any option. */
import { readFileSync } from 'node:fs';
import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import { expect, onTestFinished, test } from 'vitest';
import { type ConformanceOptions, type Ledger, runConformance } from '../../../../index.ts';
import { fullTest } from '../../../level.ts';
import { ledger, wallet } from '../../hooks/file-wallet.ts';
import { inRepository, user } from './user.ts';

const GAP = 'what a missing fsync loses';
const WALLET = `import { wallet } from ${JSON.stringify(inRepository('test/conformance/hooks/file-wallet.ts'))};`;
const SYNCED = `import { execFileSync } from 'node:child_process';
  const synced = (hook, dataDir) => (fields) => {
    const outcome = hook(fields);
    execFileSync('sync', [dataDir + '/books', dataDir]);
    return outcome;
  };`;

/** The wallet of this module syncs its file after these hooks. Its ledger writes to the same file from this process. */
function testWallet(syncing: readonly string[], options: ConformanceOptions = {}) {
  const { path, written } = user();
  written(
    'hooks.mts',
    `${WALLET}${SYNCED}
    export const createHooks = (setting) => {
      const hooks = wallet()(setting);
      for (const name of ${JSON.stringify(syncing)}) hooks[name] = synced(hooks[name], setting.dataDir);
      return hooks;
    };`,
  );
  return runConformance('hooks', `hooks:module:${path}/hooks.mts`, { ledger, cases: ['hooks-restarts'], ...options });
}

const WRITES = ['reserve', 'post', 'release'];

test('a module that syncs each write passes beside a ledger in its folder, and has no such gap', async () => {
  const { exitCode, text } = await testWallet(WRITES);
  expect(exitCode, text).toBe(0);
  expect(text).not.toContain(GAP);
});

async function expectMissingSync(hook: string) {
  const { exitCode, result, text } = await testWallet(WRITES.filter((each) => each !== hook));
  expect([exitCode, result.cases[0]?.reasons?.[0]], text).toMatchObject([
    1,
    { code: expect.stringMatching(/^power\/.*not-synced/), facts: { when: `${hook} answered done` } },
  ]);
}

test('a release that does not sync fails', () => expectMissingSync('release'));
fullTest('a reserve that does not sync fails', () => expectMissingSync('reserve'));
fullTest('a post that does not sync fails', () => expectMissingSync('post'));

/** The ledger's one connection has a lock in the folder, which no cut ends. */
function testStarter(synchronous: string) {
  const { path, written } = user();
  const starter = readFileSync(inRepository('starters/hooks/module/hooks.ts'), 'utf8');
  written('hooks.mts', starter.replace('= FULL', `= ${synchronous}`));
  const connections = new Map<string, DatabaseSync>();
  onTestFinished(() => {
    for (const each of connections.values()) each.close();
  });
  function firstRow(dataDir: string, sql: string, ...values: SQLInputValue[]) {
    const db = connections.get(dataDir) ?? new DatabaseSync(`${dataDir}/ledger.db`);
    connections.set(dataDir, db);
    return Object(db.prepare(sql).get(...values));
  }
  const ledger: Ledger = {
    open: ({ dataDir, account, funds }) => firstRow(dataDir, 'INSERT INTO accounts VALUES (?, ?)', account, funds),
    balance: ({ dataDir, account }) =>
      firstRow(dataDir, 'SELECT available AS free FROM accounts WHERE name = ?', account),
  };
  return runConformance('hooks', `hooks:module:${path}/hooks.mts`, { ledger, cases: ['hooks-restarts'] });
}

test('the starter on SQLite passes, although its ledger keeps the database open', async () => {
  const { exitCode, text } = await testStarter('FULL');
  expect(exitCode, text).toBe(0);
  expect(text).not.toContain(GAP);
});

fullTest('the starter fails if SQLite does not sync its log', async () => {
  const { exitCode, result, text } = await testStarter('NORMAL');
  expect([exitCode, result.cases[0]?.reasons?.[0]?.code], text).toEqual([1, 'power/sqlite-wal']);
});

fullTest('`powerLoss: false` switches the cut off, and the report names the gap', async () => {
  const { exitCode, text } = await testWallet([], { powerLoss: false });
  expect([exitCode, text]).toEqual([0, expect.stringContaining(GAP)]);
});

test('a function cannot lose its power, which is a gap', async () => {
  const { exitCode, result } = await runConformance('hooks', wallet(), { ledger, cases: ['hooks-restarts'] });
  expect(exitCode).toBe(0);
  expect(result.unseen).toContainEqual(expect.stringMatching(`^${GAP}.*runs inside the harness`));
});

fullTest('--power-loss leaves the tests of time on', () => {
  const { run, written } = user();
  written('hooks.mts', `${WALLET} export const createHooks = wallet('sweeper');`);
  const { code, text } = run('test', 'sink', 'hooks:module:hooks.mts', '--power-loss', '--case', 'hooks-time');
  expect([code, text]).toEqual([1, expect.stringContaining('the clock moves on')]);
});

for (const [role, id] of [
  ['sink', 'crash-keeps-the-promise'],
  ['coordinator', 'kill-at-every-call'],
] as const)
  fullTest(`a ${role} that never syncs fails ${id}, unless the cut is switched off`, () => {
    const { run, written } = user();
    const starter = readFileSync(inRepository(`starters/${role}.py`), 'utf8');
    written('right.py', starter);
    written('wrong.py', starter.replaceAll('os.fsync(', 'id('));
    const tested = (file: string, ...flags: readonly string[]) =>
      run('test', role, `stdio:python3 ${file}`, '--case', id, ...flags);
    expect(tested('right.py')).toMatchObject({ code: 0, text: expect.not.stringContaining(GAP) });
    expect(tested('wrong.py')).toMatchObject({ code: 1, text: expect.stringContaining('fsync') });
    expect(tested('wrong.py', '--no-power-loss')).toMatchObject({ code: 0, text: expect.stringContaining(GAP) });
  });
