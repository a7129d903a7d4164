/** A central duty that the set-up keeps from being tested is a warning, but only in a run that has the case of that duty. */
import { expect, test } from 'vitest';
import { type ConformanceOptions, type CreateHooks, type Ledger, runConformance } from '../../../index.ts';
import { inRepository } from '../harness/power/user.ts';
import { OnProvider } from './designs.ts';
import { ledger as ledgerOfFiles, postOnly, wallet } from './file-wallet.ts';
import { testDesign, warningsIn } from './run.ts';

const ADAPTER = inRepository('examples/adapter');
const adapter: { createHooks: CreateHooks } = await import(`${ADAPTER}/hooks.mjs`);
const { ledger }: { ledger: Ledger } = await import(`${ADAPTER}/ledger.mjs`);
/** This service keeps its books in memory, as a test double does. */
const run = `node '${ADAPTER}/service.mjs'`;

async function endOf(hooks: CreateHooks, id: string, options: ConformanceOptions = {}) {
  const { exitCode, result } = await runConformance('hooks', hooks, { ...options, cases: [`hooks-${id}`] });
  return [exitCode, ...warningsIn(result)];
}

test('a service that survives no restart is not blamed, unless the user has asked for kills', async () => {
  const withKills = (kills?: boolean) => endOf(adapter.createHooks, 'restarts', { ledger, provider: { run, kills } });
  expect(await withKills()).toEqual([2, 'service-not-killed']);
  expect(await withKills(false)).toEqual([0]);
  expect(await withKills(true)).toEqual([1]);
});

test('funds that can be neither read nor measured are a warning of the case hooks-balance', async () => {
  const both = { cases: ['hooks-lookup-meets-post', 'hooks-balance'] };
  const blind = await runConformance('hooks', postOnly(wallet()), both);
  expect([blind.exitCode, ...warningsIn(blind.result)]).toEqual([2, 'books-not-seen']);
  expect(blind.text.match(/a double debit would pass/g)).toHaveLength(1);
  expect(await endOf(postOnly(wallet()), 'repeats')).toEqual([0]);
  expect(await endOf(postOnly(wallet()), 'balance', { always: () => true })).toEqual([2, 'books-not-seen']);
  expect(await endOf(postOnly(wallet()), 'balance', { ledger: ledgerOfFiles })).toEqual([0]);
  expect(await endOf(wallet(), 'balance')).toEqual([0]);
});

test('hooks that keep their books in files and connect to nothing are not told of faults at a server', async () => {
  const { result } = await runConformance('hooks', wallet(), { ledger: ledgerOfFiles, cases: ['hooks-plain'] });
  expect(result.unseen).not.toContainEqual(expect.stringContaining('lost requests'));
});

test('hooks on the test provider keep no funds, and need no ledger', async () => {
  const { exitCode, text } = await testDesign((setting) => new OnProvider(setting), {
    cases: ['hooks-plain', 'hooks-balance'],
  });
  expect(exitCode, text).toBe(0);
});

test('hooks whose time cannot be skipped get a warning from the case hooks-time, unless they have no holds', async () => {
  /** The books of these hooks are in the folder of their first start, so others may share them. */
  function withSharedBooks(create: CreateHooks): CreateHooks {
    let dataDir: string | undefined;
    return (setting) => {
      dataDir ??= setting.dataDir;
      return create({ ...setting, dataDir });
    };
  }
  expect(await endOf(withSharedBooks(wallet()), 'time')).toEqual([2, 'clock-not-moved:hooks']);
  expect(await endOf(withSharedBooks(postOnly(wallet())), 'time')).toEqual([2]);
  expect(await endOf(withSharedBooks(wallet()), 'repeats')).toEqual([0]);
  expect(await endOf(wallet(), 'time')).toEqual([0]);
});
