/** What a file can say of an action: its amount, who may succeed, and what a wrong name or route does to the verdict. */
import { describe, expect, it } from 'vitest';
import { failedIn, fileOf, flat, only, tester } from './tested.ts';

const { tested } = tester();
const TICKETS = { ...fileOf('tickets'), limits: { settleMs: 0 }, always: undefined };
const pay = { call: 'POST /carts/{cart}/pay', makes: 'charge' };
const back = (route: string, more: object) => ({
  call: `POST /carts/{cart}/${route}`,
  undoes: 'charge',
  after: 'pay',
  ...more,
});

describe('amounts and refusals', () => {
  const actions = {
    pay: { ...pay, amount: 900 },
    goodwill: back('goodwill', { amount: 300 }),
    windfall: back('windfall', { atMost: 0 }),
  };
  const file = (MUTANT: string, more: object = {}) => ({
    ...TICKETS,
    env: { MUTANT },
    actions: { ...actions, ...more },
    ...only('repeat'),
  });

  it.each<readonly [string, object, string, string]>([
    [
      'givesAll',
      { windfall: undefined },
      'EFFECT-AMOUNT.charge',
      '900 of charge was given back, and goodwill is for 300',
    ],
    ['givesAgain', {}, 'EFFECT-AMOUNT.charge', '600 of charge was given back'],
    ['', { pay: { ...pay, amount: 9 } }, 'EFFECT-AMOUNT.charge', '900 of charge was taken, and pay is for 9'],
    [
      'grantsAll',
      { windfall: { call: 'POST /carts/{cart}/windfall', atMost: 0 } },
      'EFFECT-OVERSOLD.windfall',
      'must be refused',
    ],
  ])('"%s" with %j breaks %s', async (mutant, more, rule, harm) => {
    const { result, text } = await tested({ ...file(mutant, more), books: undefined });
    expect([failedIn(result), flat(text)]).toEqual([[rule], expect.stringContaining(harm)]);
  });

  it('the right twin holds', async () => {
    const { exitCode, text } = await tested({ ...file(''), ...only('repeat', 'followed', 'reply-lost', 'down') });
    expect(exitCode, text).toBe(0);
  });
});

it('a seat that was given back may be sold again', async () => {
  const actions = {
    pay: { ...pay, atMost: 1 },
    refund: back('refund', {}),
    cancel: { call: 'GET /carts/{cart}', after: 'refund' },
  };
  const { exitCode, text } = await tested({ ...TICKETS, actions, ...only('followed') });
  expect(exitCode, text).toBe(0);
});

it('a name that only another action finds does not hide a failure', async () => {
  const { result, text } = await tested({
    ...TICKETS,
    env: { MUTANT: 'givesAll' },
    effects: {
      charge: { at: 'bank', amount: 'cents', do: 'POST /charges', undo: 'POST /charges/:id/refund' },
    },
    books: { charge: { call: 'GET /carts/{cart}', state: '/state', stands: ['paid'] }, seat: 'GET /carts/{seen}' },
    actions: {
      pay,
      goodwill: back('goodwill', { amount: 300 }),
      look: {
        call: 'POST /graphql',
        graphql: '{id}',
        body: { seat: 'A1' },
        keep: { seen: '/data/addCart/id' },
        makes: 'seat',
      },
    },
    ...only('repeat'),
  });
  expect(failedIn(result), text).toEqual(['EFFECT-AMOUNT.charge']);
});

it('a server that is never "ready" is not said to hang', async () => {
  const { exitCode, text } = await tested({
    ...TICKETS,
    actions: { pay },
    serve: { ...TICKETS.serve, ready: 'GET /health' },
    limits: { runMs: 5_000 },
  });
  expect([exitCode, flat(text)]).toEqual([
    3,
    expect.stringMatching(/^ERROR .*its "ready", GET \/health, never succeeded, and got the status 401\./),
  ]);
});
