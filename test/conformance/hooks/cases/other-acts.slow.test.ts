/** Other acts than the sample, at an API whose list is its only books. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { ledger, postOnly, wallet } from '../file-wallet.ts';
import { served } from '../opened.ts';
import { blamedIn, inFolder, warningsIn } from '../run.ts';

test.each([
  [
    'shows the amount of the act, and captures the sample',
    { amount: 900 },
    { captured: 900 },
    ['post hooks/other-act'],
  ],
  ['shows only one of two equal members', { amount: 1000, subtotal: 1000 }, {}, []],
  ['has a limit that equals the sample', { amount: 900 }, { limit: 900 }, []],
])('an API that %s', async (_, sample, fixed, blamed) => {
  const books = new Map<unknown, object[]>();
  const url = await served(async (request, response) => {
    if (request.method === 'POST') {
      const { order, amount } = Object(await json(request));
      books.set(`/p?order=${order}`, [{ amount, captured: amount, ...fixed }]);
    }
    response.end(JSON.stringify(books.get(request.url) ?? []));
  });
  const pay = { do: { call: 'POST /p', body: { order: '{order}', ...sample } }, list: 'GET /p?order={order}' };
  const { result, text } = await inFolder((folder) => {
    const file = join(folder, 'a.json');
    writeFileSync(
      file,
      JSON.stringify({ format: 'composite-finality/effects', version: 2, serve: { url }, effects: { pay } }),
    );
    return runConformance('sink', `hooks:${file}`, { cases: ['hooks-acts'], yesSandbox: true });
  });
  expect(blamedIn(result), text).toEqual(blamed);
  expect(text).toMatch(blamed.length === 0 ? '1 passed' : '1 failed');
});

test.each([
  ['refuses', wallet(), ledger, [0, 'passed']],
  ['debits one to one', wallet('ignores the currency'), ledger, [2, 'passed', 'currency-ignored']],
  ['posts one to one', postOnly(wallet('ignores the currency')), ledger, [2, 'passed', 'currency-ignored']],
  [
    'never gets',
    wallet('ignores the currency'),
    { ...ledger, act: ({ account, amount }: { account: string; amount: number }) => ({ account, amount }) },
    [0, 'not applicable'],
  ],
  [
    'gets a random id, and never',
    wallet('ignores the currency'),
    {
      ...ledger,
      act: ({ account, amount }: { account: string; amount: number }) => ({ account, amount, id: crypto.randomUUID() }),
    },
    [0, 'not applicable'],
  ],
])('a wallet that %s an order in another currency', async (_, hooks, ledger, expected) => {
  const { exitCode, result, text } = await runConformance('hooks', hooks, {
    ledger,
    cases: ['hooks-plain', 'hooks-acts'],
  });
  expect([exitCode, result.cases.at(-1)?.verdict.verdict, ...warningsIn(result)], text).toEqual(expected);
});
