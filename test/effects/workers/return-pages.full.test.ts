/** A buyer comes back from the payment page to a shop whose worker lets holds expire. */
import { describe, expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { played } from './played.ts';
import { seat } from './seats.ts';

const { tested } = tester();

describe('a payment that the shop learns of on its return page', () => {
  const CHECKOUT = { call: 'POST /checkout/{order}', makes: 'pay' };
  const shop = (STYLE: 'right' | 'wrong', STATUS: string, checkout = {}) =>
    seat(STYLE, {
      env: { STYLE, STATUS },
      serve: { run: 'python3 -B seat-checkout.py', port: 'env:PORT' },
      worker: 'python3 -B seat-checkout.py work',
      database: {
        kind: 'postgres',
        env: 'DATABASE_URL',
        setup:
          "psql {database.url} -c 'create table holds(id text primary key, state text, until float, session text, mailed bool default false)'",
      },
      services: { stripe: { preset: 'stripe', env: 'STRIPE_URL' } },
      effects: { pay: { at: 'stripe' } },
      books: { pay: { sql: "select id from holds where id = '{order}' and state = 'sold'" } },
      actions: {
        checkout: { ...CHECKOUT, ...checkout },
        confirm: { call: 'POST /confirm/{order}', makes: 'pay', after: 'checkout' },
      },
    });

  test.each([
    ['success', shop('right', '200')],
    ['pending', shop('right', '202', { pending: { status: 202 } })],
  ])('is not blamed on a worker that only lets the hold expire, after a response of %s', async (_, file) => {
    const { exitCode, text } = await tested(file, { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
  });

  test('is awaited from a worker that asks the provider, so that its calls get faults', async () => {
    const file = shop('right', '202', { pending: { status: 202 } });
    const { points } = await played({ ...file, env: { ...file.env, RECONCILE: '1' } });
    /** The calls of the return page are fault points only under `confirm`, so this is the worker's. */
    expect(points.map(({ id }) => id)).toContain('checkout/pay.read#1');
  });

  test("does not take the faults from the checkout's own job", async () => {
    const file = shop('right', '202', { pending: { status: 202 } });
    const { points } = await played({ ...file, env: { ...file.env, MAIL: '30' } });
    expect(points.map(({ id }) => id).join('\n')).toMatch(/^checkout\/sql\(update holds set mailed = [^)]*\)#1$/m);
  });

  test('is not blamed in the run of another action that follows the checkout', async () => {
    const file = shop('right', '200');
    const meal = { call: 'POST /meal/{order}', after: 'checkout' };
    const { skipsWaitForPayment } = await played({ ...file, actions: { ...file.actions, meal } });
    expect(skipsWaitForPayment).toBe(true);
  });

  test('gets faults on the path of a prompt buyer, although a late buyer is served too', async () => {
    const file = { ...shop('right', '200'), env: { STYLE: 'split', STATUS: '200', RESEAT: '1' } };
    const { result, text } = await tested(file, { only: 'kill-after', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.pay']);
  });

  test('keeps the faults of a promised job behind a rare poll, and says how to test the prompt buyer too', async () => {
    const file = shop('right', '202', { pending: { status: 202 } });
    async function withPollEvery(MAIL: string) {
      const { points, warnings } = await played({ ...file, env: { ...file.env, MAIL, RESEAT: '1' } });
      const has = (text: string) => points.some(({ id }) => id.startsWith(text));
      return {
        hasMail: has('checkout/sql(update holds set mailed'),
        hasPromptSale: has('confirm/sql(update holds set state = ? where id = ? and state <> ?)'),
        warnings: warnings.join(),
      };
    }
    expect(await withPollEvery('180')).toEqual({
      hasMail: true,
      hasPromptSale: false,
      warnings: expect.stringMatching(/path of a prompt buyer got no faults.*poll every few seconds/),
    });
    expect(await withPollEvery('10')).toEqual({ hasMail: true, hasPromptSale: true, warnings: '' });
  });

  test('is named in the warning about a violation that only a late buyer meets', async () => {
    const file = shop('right', '200');
    const always = { 'same-seat': { sql: 'select id from holds where until is null' } };
    const { warnings } = await played({ ...file, always, env: { ...file.env, RESEAT: '1' } });
    expect(warnings.join()).toContain(
      "EFFECT-INVARIANT.same-seat failed in a run that waited after checkout for the worker to book a buyer's payment",
    );
  });

  test('is still demanded once the buyer has returned', async () => {
    const { result, text } = await tested(shop('wrong', '200'), { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.pay']);
  });
});
