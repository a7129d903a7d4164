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
    expect(points.map(({ id }) => id).join('\n')).toMatch(
      /^checkout\/worker>database sql\(update holds set mailed = [^)]*\)#1$/m,
    );
  });

  test('is not blamed in the run of another action that follows the checkout', async () => {
    const file = shop('right', '200');
    const meal = { call: 'POST /meal/{order}', after: 'checkout' };
    const { gaps } = await played({ ...file, actions: { ...file.actions, meal } });
    expect(gaps).toEqual({});
  });

  test('gets faults on the path of a prompt buyer, although a late buyer is served too', async () => {
    const file = { ...shop('right', '200'), env: { STYLE: 'split', STATUS: '200', RESEAT: '1' } };
    const { result, text } = await tested(file, { only: 'kill-after', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.pay']);
  });

  test.each(['10', '180'])('gets faults at the prompt sale, at the late one, and at a job after %s s', async (MAIL) => {
    const file = shop('right', '202', { pending: { status: 202 } });
    const { points, warnings } = await played({ ...file, env: { ...file.env, MAIL, RESEAT: '1' } });
    const ids = points.filter(({ faults }) => faults.length > 0).map(({ id }) => id.replace(/\w+>database /, ''));
    expect(ids).toContain('checkout/sql(update holds set mailed = true where id = ?)#1');
    expect(ids).toContain('confirm/sql(update holds set state = ? where id = ? and state <> ?)#1');
    expect(ids).toContain('confirm/sql(update holds set state = ?, until = null where id = ? and state = ?)#1');
    expect(warnings).toEqual([]);
  });

  test('is named in the warning about a violation that only a late buyer meets', async () => {
    const file = shop('right', '200');
    const always = { 'same-seat': { sql: 'select id from holds where until is null' } };
    const { warnings } = await played({ ...file, always, env: { ...file.env, RESEAT: '1' } });
    expect(JSON.stringify(warnings)).toContain(
      "EFFECT-INVARIANT.same-seat failed when the client waited for the program's background work before confirm",
    );
  });

  test('is still demanded once the buyer has returned', async () => {
    const { result, text } = await tested(shop('wrong', '200'), { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.pay']);
  });
});
