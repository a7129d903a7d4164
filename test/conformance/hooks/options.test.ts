/** Bad options and files are refused before the hooks start, or any connection is made. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { HOOKS_FILE } from '../../../conformance/hooks/file/file.ts';
import { withOptions } from '../../../conformance/hooks/options.ts';
import { describeConformance, runConformance } from '../../../index.ts';
import { ledger, wallet } from './file-wallet.ts';

test.each<[object, string]>([
  [{ allways: () => true }, 'Write "always"'],
  [{ always: true }, '`always` is no function'],
  [{ ledger: { open: ledger.open } }, '`ledger.balance` is no function'],
  [{ ledger: { ...ledger, acts: () => ({}) } }, 'no field "acts"'],
  [{ ledger, powerLoss: true }, 'would also take back the accounts'],
  [{ database: '' }, 'no URL of PostgreSQL or MySQL'],
  [{ database: { kind: 'oracle' } }, '`database.kind`'],
  [{ database: { kind: 'postgres', migrate: 'make' } }, 'no field "migrate"'],
])('%j is refused', (options, why) => expect(runConformance('hooks', wallet(), options)).rejects.toThrow(why));

test('another role has no use for a ledger', () =>
  expect(runConformance('sink', 'builtin:reference', { ledger })).rejects.toThrow('ledger: the role sink'));

test('an option that resembles none is named', () => {
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warning.mockRestore());
  describeConformance('hooks', wallet(), Object({ describe: () => {}, it: () => {}, invariant: 1 }));
  expect(warning.mock.calls).toEqual([[expect.stringContaining('no option "invariant"')]]);
});

/** `withOptions` only reads the URL. */
test.each([
  'postgres://db.invalid/shop',
  'postgres://localhost/shop?host=db.invalid',
  'mysql://127.0.0.1.invalid/shop',
])('%s needs yesSandbox', (database) => {
  const verdicts = [false, true].map((yesSandbox) => withOptions(Object({ source: {} }), { database, yesSandbox }).ok);
  expect(verdicts).toEqual([false, true]);
});

const [hooks, open, balance] = [{ run: './hooks' }, { run: 'open' }, { run: 'balance' }];

test.each<[object, string]>([
  [{ services: { hooks, worker: { run: './worker' } } }, '/services/worker'],
  [{ services: { hooks, cache: { kind: 'redis' } } }, '/services/cache'],
  [{ services: { hooks, db: { kind: 'postgres' } } }, '/services/db'],
  [{ services: { hooks: { ...hooks, port: 'env:PORT', replicas: 2 } } }, '/services/hooks/replicas'],
  [{ ledger: { open: {}, balance } }, '/ledger/open'],
  [{ ledger: { open, balance: { sql: 'select 1' } } }, '/ledger/balance'],
  [{ ledger: { open, balance, act: { sku: '{account}' } } }, '/ledger/act'],
])('a file with %j is refused at %s', (fields, pointer) => {
  const file = { format: 'composite-finality/effects', version: 3, services: { hooks }, ...fields };
  expect(HOOKS_FILE.read(file)).toMatchObject({ problems: [{ pointer }] });
});
