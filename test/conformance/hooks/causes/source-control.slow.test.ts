/** A report names the lines of real hooks, wherever their statements and requests come from. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Conformance, type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { ledger } from '../file-wallet.ts';
import { inFolder, PROGRAMS, testModule } from '../run.ts';

const STARTER = readFileSync('starters/hooks/module/hooks.ts', 'utf8');
const WALLET = `import { wallet } from '${join(PROGRAMS, '../file-wallet.ts')}';
  export const createHooks = wallet();`;

function quotedLineOf({ result, text }: Conformance): string | undefined {
  const frame = result.cases.find(({ timeline }) => timeline?.codeFrame)?.timeline?.codeFrame;
  return frame === undefined ? expect.unreachable(text) : frame.lines[frame.line - frame.firstLine];
}

test('hooks on node:sqlite show their statements, and the line that has given the money back twice', () =>
  inFolder(async (folder) => {
    const file = join(folder, 'hooks.ts');
    writeFileSync(file, STARTER.replace("if (hold?.state !== 'held') return;", 'if (!hold?.account) return;'));
    const { DatabaseSync } = process.getBuiltinModule('node:sqlite');
    function query(dataDir: string, sql: string, ...values: (string | number)[]) {
      using db = new DatabaseSync(join(dataDir, 'ledger.db'), { timeout: 5_000 });
      return db.prepare(sql).get(...values);
    }
    const sum = (state: string) => `(SELECT sum(amount) FROM holds WHERE account = name AND state = '${state}')`;
    const balance = `SELECT available AS free, ${sum('held')} AS held, ${sum('posted')} AS paid FROM accounts WHERE name = ?`;
    const run = await runConformance('hooks', `hooks:module:${file}`, {
      ledger: {
        open: ({ dataDir, account, funds }) => query(dataDir, 'INSERT INTO accounts VALUES (?, ?)', account, funds),
        balance: ({ dataDir, account }) => query(dataDir, balance, account) as never,
      },
      cases: ['hooks-repeats'],
    });
    expect(quotedLineOf(run)).toContain('available = available + ?');
    expect(run.text.replace(/\s+/g, ' ')).toMatch(
      /> \d+ release\(key-\d+\) \S+hooks\.ts:\d+ UPDATE accounts SET available = available \+ \d+ WHERE/,
    );
  }));

test('a broken invariant shows the statements of a repeat, and says so', () =>
  inFolder(async (folder) => {
    const file = join(folder, 'hooks.ts');
    writeFileSync(file, STARTER);
    const { DatabaseSync } = process.getBuiltinModule('node:sqlite');
    function hasNoHold({ dataDir }: { dataDir: string }) {
      using db = new DatabaseSync(join(dataDir, 'ledger.db'), { timeout: 5_000 });
      return db.prepare("SELECT 1 FROM holds WHERE state = 'held'").get() === undefined;
    }
    const run = await runConformance('hooks', `hooks:module:${file}`, { always: hasNoHold, cases: ['hooks-plain'] });
    expect(quotedLineOf(run)).toContain('run(take, amount, account');
    expect(run.result.cases[0]?.failed[0]?.saw).toContain('The steps are those of a repeat');
  }));

test('a failure that its attempt does not bring about again has no cause', async () => {
  let opened = 0;
  const open: Ledger['open'] = (fields) => ledger.open({ ...fields, funds: fields.funds + Number(++opened === 8) });
  const { exitCode, text } = await testModule(WALLET, {
    ledger: { ...ledger, open },
    cases: ['hooks-release-meets-reserve'],
  });
  expect([exitCode, text]).toEqual([1, expect.stringContaining('is stopped before')]);
  expect(text).not.toContain('Cause');
});

test('a function names the line of each request', async () => {
  const createHooks: CreateHooks = ({ providerUrl }) => ({
    async post({ act }) {
      const body = new URLSearchParams({ amount: String(act.amount), currency: 'EUR', account: String(act.account) });
      await fetch(`${providerUrl}/charges`);
      await fetch(`${providerUrl}/charges`, { method: 'POST', body, headers: { 'x-try': 'second' } });
      return 'done';
    },
    lookup: () => 'absent',
  });
  const { result, text } = await runConformance('hooks', createHooks, { cases: ['hooks-plain'] });
  const lines = result.cases[0]?.timeline?.events.flatMap(({ source }) => source ?? []) ?? [];
  const code = readFileSync(import.meta.filename, 'utf8').split('\n');
  expect(
    lines.map(({ line }) => code[line - 1]?.includes('x-try')),
    text,
  ).toEqual([false, true]);
});

test('the code frame of a request shows no credential', async () => {
  const createHooks: CreateHooks = ({ providerUrl }) => ({
    async post({ act }) {
      const body = new URLSearchParams({ amount: String(act.amount), currency: 'EUR', account: String(act.account) });
      const password = process.env.PASSWORD_OF_NOBODY ?? 'swordfish';
      const headers = { 'x-login': btoa(password), 'x-merchant': '7f3a9c1e5b2d48f6a0c4e8b1' };
      await fetch(`${providerUrl}/charges`, { method: 'POST', body, headers });
      return 'done';
    },
    lookup: () => 'absent',
  });
  const run = await runConformance('hooks', createHooks, { cases: ['hooks-plain'] });
  expect(quotedLineOf(run)).toContain("method: 'POST'");
  expect(run.text + JSON.stringify(run.result)).not.toMatch(/swordfish|7f3a9c1e/);
});
