/** How a file of version 3 is read, and what is refused. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import { formOf, hasWorker } from '../../../../conformance/harness/effects-file/spec.ts';
import { edgeAt, parsePoint, statementAt } from '../../../../extras/effects/history/points.ts';
import { isBalanced, sumOf } from '../../../../extras/effects/history/sums.ts';
import { HEAD, shopAndWallet } from './systems.ts';

function specOf(file: object) {
  const read = readSpec(JSON.parse(JSON.stringify(file)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

test('a service is sorted by its fields, and requests go to the first one with a port', () => {
  const { services, ...file } = shopAndWallet('new-key');
  const mock = { post: { env: 'POST_URL' } };
  const spec = specOf({ ...file, services: { shipper: { run: 'ship' }, ...services, ...mock } });
  expect(spec.ownServices.map(({ name, kind }) => `${name} ${kind}`)).toEqual([
    'shop server',
    'shipper worker',
    'wallet server',
  ]);
  expect(spec.installed.map(({ name }) => name)).toEqual(['shop-db', 'wallet-db']);
  expect(spec.services.map(({ name }) => name)).toEqual(['post']);
  expect([formOf(spec), hasWorker(spec)]).toEqual(['actions', true]);
});

const withTerm = (term: object) => ({ always: { money: { sum: [{ value: '/n', ...term }] } } });
const TWO_DATABASES = { services: { a: { kind: 'postgres' }, b: { kind: 'mysql' } } };

test.each([
  [{ serve: { run: 'x' } }, '/serve', 'Version 3 has no "serve".'],
  [{ version: 2 }, '/version', 'Only version 3 has services with "kind"'],
  [{ wallet: { replica: 2 } }, '/services/wallet/replica', 'The nearest known name is "replicas".'],
  [{ wallet: { run: undefined } }, '/services/wallet', 'Nothing says how this service is started.'],
  [{ wallet: { aliases: ['Shop'] } }, '/services/wallet/aliases/0', 'This host name is taken.'],
  [{ services: { mailer: { run: 'x', ports: [1] } } }, '/services/mailer/ports', 'It has no port.'],
  [{ wallet: { mcp: true } }, '/services/wallet/mcp', 'Only the first service with a port'],
  [{ services: { bus: { kind: 'rabbit' } } }, '/services/bus/kind', 'The nearest known name is "rabbitmq".'],
  [{ services: { bus: { kind: 'nats', setup: 'x' } } }, '/services/bus/setup', 'Only a database has "setup".'],
  [{ services: { Shop: { run: 'x' } } }, '/services/Shop', 'This name is taken.'],
  [{ wallet: { replicas: 2 }, services: { 'wallet-2': { run: 'x' } } }, '/services/wallet-2', 'This name is taken.'],
  [withTerm({ at: 'walet', call: 'GET /a' }), '/always/money/sum/0/at', 'The nearest one is "wallet".'],
  [withTerm({ at: 'shop-db', call: 'GET /a' }), '/always/money/sum/0/at', 'No service of yours with a port'],
  [{ ...TWO_DATABASES, ...withTerm({ sql: 'select 1' }) }, '/always/money/sum/0', 'one of: a, b.'],
  [withTerm({}), '/always/money/sum/0', 'exactly one way'],
  [{ always: { money: { call: 'GET /a', sum: [{ call: 'GET /b', value: 1 }] } } }, '/always/money/call', 'only terms'],
  [{ effects: { debit: { at: 'wallet', do: 'POST /debit' } } }, '/effects/debit/at', 'Move this to "books"'],
  [{ actions: undefined, always: undefined }, '/actions', 'The file has no action.'],
])('%j is refused at %s', (changes, pointer, words) => {
  const read = readSpec(JSON.parse(JSON.stringify(shopAndWallet('new-key', changes))));
  const [first] = read.ok ? [] : read.problems;
  expect(first?.pointer).toBe(pointer);
  expect(`${first?.reason} ${first?.remedy}`).toContain(words);
});

test.each([
  ['pay/shop>wallet POST /debit/{order}#1', 'shop>wallet', undefined],
  ['shop>wallet GET /a and its copy#2', 'shop>wallet', undefined],
  ['pay/shop>db sql(select a where b and c) and its copy#1', 'shop>db', 'select a where b and c'],
  ['pay/shop>shop-db GET seen:{order}#1', 'shop>shop-db', 'GET seen:{order}'],
  ['pay/bus>stock deliver stock#1', 'bus>stock', undefined],
  ['pay/sql(select a>b from c)#1', undefined, 'select a>b from c'],
])('the point %s lies on the edge %s', (id, edge, statement) => {
  const { place } = parsePoint(id);
  expect([edgeAt(place), statementAt(place)?.label]).toEqual([edge, statement]);
});

function readingOf(values: readonly (number | bigint)[]) {
  const terms = values.map((value) => ({ text: '', value: String(value) }));
  return { name: 'money', value: sumOf(terms), terms };
}

test('a sum of integers of any size holds exactly if nothing is lost', async () => {
  const amount = fc.bigInt(-(10n ** 30n), 10n ** 30n);
  const property = fc.property(amount, amount, amount, fc.bigInt(-1n, 1n), (a, b, moved, lost) => {
    expect(isBalanced(readingOf([a, b]), readingOf([a - moved, b + moved - lost]))).toBe(lost === 0n);
  });
  await fc.assert(property, { seed: 1 });
});

test('a sum of binary fractions bears their rounding, and no lost cent', async () => {
  const amount = fc.integer({ min: 1, max: 10 ** 9 }).map((cents) => cents / 100);
  const property = fc.property(amount, amount, amount, fc.constantFrom(0, 0.01), (a, b, moved, lost) => {
    expect(isBalanced(readingOf([a, b]), readingOf([a - moved, b + moved - lost]))).toBe(lost === 0);
  });
  await fc.assert(property, { seed: 1 });
});

test.each(['GET http://localhost:4000/debits', { call: 'GET {wallet.url}/debits' }, { at: 'wallet', call: 'GET /a' }])(
  'the book %j of an older file is pointed to version 3',
  (debit) => {
    expect(readSpec({ ...HEAD, version: 2, serve: { run: 'x {port}' }, books: { debit } })).toMatchObject({
      problems: [{ pointer: expect.stringMatching('^/books/debit'), remedy: expect.stringContaining('"version": 3') }],
    });
  },
);

test.each([undefined, '3'])('a file whose version is %j gets only that problem', (version) => {
  const file = {
    ...HEAD,
    version,
    services: { shop: { run: 'x', port: 'env:PORT' } },
    actions: { buy: { at: 'shop', call: 'POST /' } },
  };
  expect(readSpec(JSON.parse(JSON.stringify(file)))).toMatchObject({
    problems: [{ reason: expect.stringMatching(/version|Expected 3/) }],
  });
});
