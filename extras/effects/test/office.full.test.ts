/** A request without a key, whose client looks up what it needs first, and looks into the books before it tries again. */
import { expect, it } from 'vitest';
import { failedIn, flat, HEAD, only, PROGRAMS, tester } from './tested.ts';

const { tested } = tester();

const office = (MUTANT: string) => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  serve: { run: 'node office.mjs', port: 'env:PORT', env: { MUTANT } },
  limits: { settleMs: 100 },
  services: { stripe: { preset: 'stripe', env: 'STRIPE_URL' } },
  effects: {
    pay: { at: 'stripe', without: ['kill-after'] },
    refund: { at: 'stripe', do: 'POST /v1/refunds' },
  },
  given: [{ call: 'GET /pay', before: 'refund', keep: { payment: '/0/id' } }],
  actions: {
    pay: { call: 'POST /pay', without: ['hang-up'] },
    refund: { call: 'POST /refund/{payment}', after: 'pay', retry: 'unless-booked' },
  },
  books: { refund: { call: 'GET /refund', where: {} } },
  ...only('kill-after', 'hang-up'),
});

it('refunds once if the provider gets a key', async () => {
  const { exitCode, text, result } = await tested(office('right'));
  expect([exitCode, result.oddities ?? []], text).toEqual([0, []]);
});

it('refunds twice after a kill if it does not', async () => {
  const { result, text } = await tested(office('noKey'));
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.refund']);
  expect(flat(text)).toContain('client does not find refund in the books');
});
