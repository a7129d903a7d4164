/** Bad options and files are refused before the hooks start, or any connection is made. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { HOOKS_FILE } from '../../../../conformance/hooks/file/file.ts';
import { HOOKS } from '../../../../conformance/hooks/role.ts';
import { resolveSetup } from '../../../../conformance/hooks/setup/resolve.ts';
import { fileOfHooks, hooksNamed, type NamedHooks } from '../../../../conformance/hooks/setup/target.ts';
import { describeConformance, runConformance } from '../../../../index.ts';
import { parsedValueOrThrow } from '../../../../model/input.ts';
import { weaknesses } from '../../../../reports/policy/effort.ts';
import { ledger, wallet } from '../file-wallet.ts';

test.each<[object, string]>([
  [{ allways: () => true }, 'Write "always"'],
  [{ always: true }, '`always` is no function'],
  [{ ledger: { open: ledger.open } }, '`ledger.balance` is no function'],
  [{ ledger: { ...ledger, acts: () => ({}) } }, 'no field "acts"'],
  [{ ledger, powerLoss: true }, 'would also take back the accounts'],
  [{ database: '' }, 'no URL with one host and a port'],
  [{ database: 'mongodb://localhost:1,localhost:2/shop' }, 'no URL with one host and a port'],
  [{ database: 'sqlite:///books.db' }, 'belongs in `dataDir`'],
  [{ provider: 'localhost:3000' }, 'no URL that begins with http://'],
  [{ provider: { command: './service' } }, 'no field "command"'],
  [{ provider: { run: './service', kill: true } }, 'nearest known name is "kills"'],
  [{ provider: { kills: true } }, '`provider.run` is no command'],
  [{ provider: { run: ' ' } }, '`provider.run` is no command'],
  [{ provider: null }, '`provider` is neither a URL nor an object'],
  [{ longSkips: 'yes' }, '`longSkips` is no boolean'],
  [{ ledger: 5 }, '`ledger` is no object'],
  [{ ledger: { open: ledger.open, balanse: ledger.balance } }, 'nearest known name is "balance"'],
  [{ database: { kind: 'redis', setup: 5 } }, '`database.setup` is neither a function nor a command'],
  [{ database: null }, '`database` is neither a URL nor an object'],
  [{ provider: { run: './service', kills: 'yes' } }, '`provider.kills` is no boolean'],
  [{ provider: { run: './service', replicas: 1.5 } }, '`provider.replicas` is no whole number from 1'],
  [{ provider: { run: './service', replicas: 2 }, ledger }, '`provider.replicas` needs the store of the service'],
  [{ provider: { run: './service', replicas: 2 }, database: { kind: 'redis' } }, '`provider.replicas` needs a ledger'],
  [{ ledger: { ...ledger, deposit: 5 } }, '`ledger.deposit` is no function'],
  [{ ledger: { ...ledger, deposite() {} } }, 'no field "deposite"'],
  [{ replicas: 0 }, 'no whole number from 1'],
  [{ replicas: 2 }, 'give the module'],
  [{ ledger: { ...ledger, maxFunds: 19 } }, '`ledger.maxFunds` is no whole number of at least 20'],
  [{ ledger: { ...ledger, pastOrders: '5' } }, '`ledger.pastOrders` is no whole number'],
  [{ database: { cache: { kind: 'oracle' } } }, '`database.cache.kind`'],
  [{ database: { books: { kind: 'redis' }, cache: undefined } }, '`database.cache` is neither a URL nor an object'],
  [{ database: { 'my books': { kind: 'redis' } } }, 'needs a name of letters'],
  [{ database: { books: { kind: 'redis' }, BOOKS: { kind: 'redis' } } }, 'the variable BOOKS_URL'],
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

const COMMAND = parsedValueOrThrow(hooksNamed('hooks:./hooks'));

/** `resolveSetup` only reads the URL. */
test.each([
  'postgres://db.invalid/shop?sslmode=disable',
  'postgres://localhost/shop?host=db.invalid&sslmode=disable',
  'mysql://127.0.0.1.invalid/shop',
  'redis://cache.invalid:6379',
  { books: 'redis://localhost', cache: 'redis://cache.invalid:6379' },
])('%j needs yesSandbox', (database) => {
  const verdicts = [false, true].map((yesSandbox) => resolveSetup(COMMAND, { database, yesSandbox }).ok);
  expect(verdicts).toEqual([false, true]);
});

test.each([
  ['https://pay.invalid/v1', [false, true]],
  ['https://api-m.paypal.com', [false, false]],
  ['http://[::1]:3000', [true, true]],
])('the provider %s is accepted without and with yesSandbox: %j', (provider, verdicts) => {
  expect([false, true].map((yesSandbox) => resolveSetup(COMMAND, { provider, yesSandbox }).ok)).toEqual(verdicts);
});

const [hooks, open, balance] = [{ run: './hooks' }, { run: 'open' }, { run: 'balance' }];

test.each<[object, string]>([
  [{ services: { hooks, worker: { run: './worker' } } }, '/services/worker'],
  [{ services: { hooks, bus: { kind: 'nats', env: 'BUS' } } }, '/services/bus'],
  [
    { services: { hooks, pay: { env: 'PAY', upstream: 'http://localhost:1' }, bank: { env: 'BANK' } } },
    '/services/pay',
  ],
  [{ ledger: { open: {}, balance } }, '/ledger/open'],
  [{ ledger: { open, balance: { sql: 'select 1' } } }, '/ledger/balance'],
  [{ ledger: { open, balance, maxFunds: 19 } }, '/ledger/maxFunds'],
  [{ ledger: { open, balance, act: { sku: '{account}' } } }, '/ledger/act'],
])('a file with %j is refused at %s', (fields, pointer) => {
  const file = { format: 'composite-finality/effects', version: 3, services: { hooks }, ...fields };
  expect(HOOKS_FILE.read(file)).toMatchObject({ problems: [{ pointer }] });
});

const namedByFile = (fields: object) => {
  const file = { format: 'composite-finality/effects', version: 3, services: { hooks }, ...fields };
  return parsedValueOrThrow(Object(fileOfHooks('hooks:hooks.json')).kind.read(file)) as NamedHooks;
};

test.each<[object, object, string]>([
  [{ ledger: { open, balance } }, { ledger }, 'a ledger'],
  [{ services: { hooks, cache: { kind: 'redis' } } }, { database: { kind: 'redis' } }, 'a database'],
  [{ services: { hooks, bank: { env: 'BANK' } } }, { provider: { run: './pay' } }, 'a provider'],
  [{ services: { hooks: { run: 'stdio:./hooks', replicas: 2 } } }, { replicas: 3 }, '"replicas"'],
])('a file with %j refuses the options %j', (fields, options, title) => {
  expect(resolveSetup(namedByFile(fields), options)).toMatchObject({
    problems: [{ reason: `the file has ${title} already` }],
  });
});

test('a ledger may be an instance of a class, with data of its own', () => {
  class Books {
    deposits = [];
    open() {}
    balance = () => ({ free: 0 });
  }
  const books = new Books();
  expect(parsedValueOrThrow(resolveSetup(COMMAND, { ledger: books })).setup.books.ledger).toBe(books);
});

test('the stores of a file get the variables of the option, except those that it passes on beside a variable of its own', () => {
  const services = { hooks, cache: { kind: 'redis' }, books: { kind: 'postgres' } };
  const variablesOf = (named: NamedHooks, options = {}) => {
    const { stores } = parsedValueOrThrow(resolveSetup(named, options)).setup.backends;
    return Object.fromEntries([...stores].map(([name, { variables }]) => [name, variables]));
  };
  const expected = { books: ['BOOKS_URL', 'DATABASE_URL'], cache: ['CACHE_URL'] };
  expect(variablesOf(COMMAND, { database: { books: services.books, cache: services.cache } })).toEqual(expected);
  expect(variablesOf(namedByFile({ services }))).toEqual(expected);
  const passEnv = ['DATABASE_URL'];
  expect(variablesOf(namedByFile({ services, passEnv }))).toEqual(expected);
  const withOwnVariable = { ...services, books: { ...services.books, env: 'LEDGER' } };
  expect(variablesOf(namedByFile({ services: withOwnVariable, passEnv })).books).toEqual(['BOOKS_URL']);
});

test('a file may name a Redis that runs already', () => {
  vi.stubEnv('CACHE', 'redis://cache.invalid:6379');
  onTestFinished(() => void vi.unstubAllEnvs());
  const named = namedByFile({ services: { hooks, cache: { kind: 'redis', server: 'env:CACHE' } } });
  expect([false, true].map((yesSandbox) => resolveSetup(named, { yesSandbox }).ok)).toEqual([false, true]);
});

test('a policy notices a file that has lost one of its stores', () => {
  const effortWith = (stores: object) => {
    const file = { format: 'composite-finality/effects', version: 3, services: { hooks, ...stores } };
    return Object(HOOKS.file?.of('hooks:hooks.json')?.kind.read(file)).value.effort;
  };
  const one = { books: { kind: 'postgres', env: 'BOOKS' } };
  const two = { ...one, cache: { kind: 'redis', env: 'CACHE' } };
  expect(weaknesses(effortWith(two), effortWith(one))).toEqual(['it ran without the store cache']);
  expect(weaknesses({ with: ['database'] }, effortWith(two))).toEqual([]);
});
