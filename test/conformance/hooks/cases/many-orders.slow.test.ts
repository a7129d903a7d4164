import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo, LookupFunction } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { type CreateHooks, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { causeAfter } from '../../../sentences.ts';
import { processorWith } from '../processor.ts';
import { blamedIn } from '../run.ts';

async function tested(traits: string[], sizes: object = {}, options: object = {}) {
  const { createHooks, ledger, holds } = processorWith(...traits);
  const run = await runConformance('hooks', createHooks, {
    ledger: { ...ledger, ...sizes },
    cases: ['hooks-plain', 'hooks-many-orders'],
    ...options,
  });
  return { ...run, payments: holds.filter(({ state }) => state === 'paid').length };
}

test.each(['newest', 'oldest'])('a lookup that reads only the %s page fails, with its cause', KNOWN, async (page) => {
  const { result, text } = await tested([`lookup reads the ${page} page`]);
  expect(blamedIn(result), text).toEqual(['lookUp hooks/look-up-lags']);
  expect(text).toMatch(/110\s+further\s+orders/);
  expect(text).toMatch(causeAfter({ after: 'many orders', control: 'passed' }));
});

test.each(['post reads the oldest page', 'post reads the newest page', 'post allows 50 orders a day'])(
  'a refusal fails if %s',
  KNOWN,
  async (trait) => {
    const { result, text } = await tested([trait]);
    expect([blamedIn(result), result.oddities], text).toEqual([['post hooks/refused-without-reason'], []]);
    expect(text).toMatch(causeAfter({ after: 'many orders', control: 'passed' }));
  },
);

test.each([
  [[], {}, 110],
  [['card'], {}, 110],
  [['hall'], { maxFunds: 500 }, 110],
  [['hall'], { maxFunds: 20 }, 10],
  [[], { pastOrders: 5 }, 5],
])('right hooks with %j and %j pass without a warning after %i orders', async (traits, sizes, count) => {
  const { exitCode, result, text, payments } = await tested(traits, sizes);
  expect([exitCode, result.oddities], text).toEqual([0, []]);
  const mostOtherPayments = 20;
  expect(payments).toBeGreaterThan(count);
  expect(payments).toBeLessThan(count + mostOtherPayments);
});

test('a limit of 50 orders a day is lawful, and its pairs are not tested', KNOWN, async () => {
  const { exitCode, result, text } = await tested(['50 orders a day']);
  expect([exitCode, result.oddities], text).toEqual([0, []]);
  expect(result.unseen).toContainEqual(expect.stringContaining('pairs of values in hooks-many-orders'));
});

test.each([
  ['ledger reads one page', 'reads only one page', 'balance-after-many-orders', 2],
  ['ledger has a rate limit', 'the balance was not checked', 'balance-not-read', 0],
])('the trait "%s" is only a remark', KNOWN, async (trait, remark, id, expectedExitCode) => {
  const { exitCode, result, text } = await tested([trait]);
  expect([exitCode, result.oddities], text).toEqual([expectedExitCode, [expect.stringContaining(remark)]]);
  expect(result.remarks?.map((each) => each.id)).toEqual([id]);
  expect((await tested([trait], {}, { acceptWarnings: expectedExitCode === 0 ? [] : [id] })).exitCode).toBe(0);
});

test('hooks that call another machine get no past orders, also if the case runs alone', async () => {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const lookup: LookupFunction = (_host, _options, found) => found(null, [{ address: '127.0.0.1', family: 4 }]);
  const callSandbox = () => once(get({ host: 'sandbox.test', port, lookup, agent: false }), 'response');
  const { createHooks, ledger, holds } = processorWith();
  const withSandbox: CreateHooks = async (setting) => {
    const hooks = await createHooks(setting);
    const post = async (call: never) => {
      const [response] = await callSandbox();
      response.resume();
      return hooks.post(call);
    };
    return { ...hooks, post } as typeof hooks;
  };
  const { result } = await runConformance('hooks', withSandbox, { ledger, cases: ['hooks-many-orders'] });
  expect(result.cases.at(-1)?.verdict.verdict).toBe('not applicable');
  expect(holds.filter(({ state }) => state === 'paid').length).toBeLessThanOrEqual(2);
});

test('without past orders the case is skipped, and the gap is named', async () => {
  const { result } = await tested([], { pastOrders: 0 });
  expect(result.cases.at(-1)?.verdict.verdict).toBe('not applicable');
  expect(result.unseen).toContainEqual(expect.stringContaining('`ledger.pastOrders: 110`'));
});

test('with yesSandbox, an account gets past orders only if the ledger asks for them', async () => {
  const verdictWith = async (sizes: object) =>
    (await tested([], sizes, { yesSandbox: true })).result.cases.at(-1)?.verdict.verdict;
  expect([await verdictWith({}), await verdictWith({ pastOrders: 5 })]).toEqual(['not applicable', 'passed']);
});
