/** A cause names the party and the step that did the harm, and a fix is shown only with a twin that it repairs. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { EffectsTested } from '../../../extras/effects/library/test-effects.ts';
import { CHARGE, HEAD, PROGRAMS, script, tester } from './tested.ts';

const { tested, written } = tester();
const BASE = { ...HEAD, version: 2, cwd: join(PROGRAMS, 'causes'), limits: { settleMs: 50, repairMs: 200 } };

function adviceIn({ result, text }: EffectsTested) {
  const { finding, hint, reasons } = result.cases.find((each) => each.finding) ?? expect.fail(text);
  return { code: reasons?.[0]?.code, cause: finding?.cause, passes: finding?.passes, fix: hint };
}

describe('a shop with a payment page', () => {
  const shop = (MUTANT: string, close: object = {}) => ({
    ...BASE,
    serve: { run: 'node shop.mjs', port: 'env:PORT', env: { MUTANT } },
    services: { bank: { env: 'BANK_URL', webhook: { to: 'POST /hook', secret: 'unused', events: ['pay.done'] } } },
    effects: { pay: { at: 'bank', same: 'order', do: 'POST /pages', read: 'GET /pages/:id', customer: true } },
    actions: {
      checkout: { call: 'POST /checkout/{order}', makes: 'pay', pending: { status: 200 } },
      close: { call: 'POST /close/{order}', ...close },
    },
    books: { pay: { call: 'GET /state/{order}', state: '/state', stands: ['paid'] } },
  });

  test.each([
    [
      'ignoresLate',
      'followed',
      { after: 'checkout', unpaid: true },
      'seen/paid-late',
      /^close answered 200; then pay took effect.* nor refunded$/,
    ],
    [
      'refusesLate',
      'followed,webhook-late',
      {},
      'seen/paid-late',
      /close answered 200; then webhook#1 pay.done answered 400/,
    ],
    ['swallows', 'down', {}, 'seen/swallowed', /^webhook pay.done sent GET .*503.* acknowledged the event/],
  ])('that %s is told so, and passes with the fix', async (mutant, only, close, code, cause) => {
    expect(adviceIn(await tested(shop(mutant, close), { only, failFast: true }))).toMatchObject({
      code,
      cause: expect.stringMatching(cause),
    });
    const twin = await tested(shop('none', close), { only });
    expect(twin.exitCode, twin.text).toBe(0);
  });

  test('that drops an event is not told of a repeat, and gets no fix', async () => {
    const { cause, fix } = adviceIn(await tested(shop('drops'), { only: 'webhook-twice' }));
    expect(cause).toMatch(/webhook pay.done answered 200. After that the program has in its books no pay/);
    expect(fix).toBe('');
  });
});

test('a job that undoes a success is named, and not the program', async () => {
  const effects = { charge: { at: 'bank', same: 'order', do: 'POST /charges', undo: 'POST /refunds' } };
  const recover = CHARGE.replace('charges', 'refunds').replace(': k', ': r');
  const { cause, fix } = adviceIn(await tested(script('', { effects, recover })));
  expect(cause).toMatch(
    /^job recover sent POST \/refunds \(charge was undone\). Before that, .* means "done"; then 61 seconds passed$/,
  );
  expect(fix).toBe('');
});

test('if a call fails in a request and in its repeat, the one that acknowledges is named too', async () => {
  const charge = `fetch(process.env.BANK_URL + '/charges', { method: 'POST' })`;
  const answer = `${charge}.then((got) => out.writeHead(got.ok || tries++ ? 200 : 503).end())`;
  const file = {
    ...BASE,
    serve: { run: `node -e "let tries = 0; http.createServer((ask, out) => ${answer}).listen({port})"` },
    services: { bank: { env: 'BANK_URL' } },
    effects: { charge: { at: 'bank', do: 'POST /charges' } },
    actions: { pay: { call: 'POST /pay/{order}' } },
  };
  const steps = [1, 2].map((time) => ({ at: `pay/charge.do#${time}`, fault: 'error-before' }));
  const schedule = written({ format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps });
  expect(adviceIn(await tested(file, { schedule })).cause).toMatch(/^in pay#1 and pay#2, POST \/charges had no effect/);
});

const voucher = (LOCK: string, env: object = {}) => ({
  ...BASE,
  serve: { run: 'python3 voucher.py', port: 'env:PORT', env: { LOCK, ...env } },
  database: { kind: 'postgres', env: 'DATABASE_URL', setup: 'python3 voucher.py setup' },
  given: [{ call: 'POST /issue/{order}' }],
  actions: { redeem: { call: 'POST /redeem/{order}', makes: 'credit' }, revoke: { call: 'POST /revoke/{order}' } },
  books: { credit: { sql: "select id from credits where id = '{order}'" } },
  always: { unpaid: { sql: "select id from credits join vouchers using (id) where state = 'revoke'" } },
});

test('in a race the stale read is blamed, whichever request was held, and a lock repairs it', async () => {
  const faulty = await tested(voucher(''), { only: 'rival', failFast: true });
  expect(adviceIn(faulty)).toMatchObject({
    code: 'met/rival',
    cause: expect.stringMatching(/^revoke read "select state .* redeem .*; revoke then ran "update vouchers/),
    passes: expect.stringContaining('took effect once there, and twice here'),
  });
  expect(faulty.text).toMatch(/^> +\d+ {2}revoke update vouchers/m);
  expect(faulty.text).not.toContain('BEGIN');
  expect((await tested(voucher(' for update'), { only: 'rival' })).exitCode).toBe(0);
});

test('a rightful write is not marked if a later request fails to take it back', async () => {
  const { actions, ...rest } = voucher('');
  const back = { call: 'POST /issue/other', after: 'redeem', undoes: 'credit' };
  const steps = [{ at: 'redeem/answer and back#1', fault: 'followed' }];
  const schedule = written({ format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps });
  const { text } = await tested({ ...rest, actions: { redeem: actions.redeem, back } }, { schedule });
  expect(text).toContain('credit is left standing');
  expect(text).not.toMatch(/^>.*insert|In a replay/m);
});

test('a stored failure at the commit of a `with` that only reads still fails', async () => {
  const READ = 'with v as (select state from vouchers where id = %s) select * from v';
  const schedule = written({
    format: 'composite-finality/effects-failure',
    version: 1,
    target: 'voucher',
    breaks: ['EFFECT-INVARIANT.unpaid'],
    steps: [{ at: `revoke/sql(commit of ${READ.replace('%s', '?')}) and redeem#1`, fault: 'rival' }],
  });
  const { exitCode, text } = await tested(voucher('', { READ, AUTOCOMMIT: '1' }), { schedule });
  expect(exitCode, text).toBe(1);
});

test('what a list command reads at a service is not told as a step of the program', async () => {
  const { exitCode, text } = await tested({
    ...BASE,
    run: 'curl -sf -X POST {store.url}/rows',
    services: { store: { env: 'STORE_URL', routes: { 'POST /rows': {}, 'GET /rows': [] } } },
    effects: { row: { list: { run: 'curl -sf {store.url}/rows' } } },
  });
  expect(exitCode, text).toBe(1);
  expect(text).toContain('program POST /rows');
  expect(text).not.toContain('GET /rows');
});
