/** The reports of the failures in test/corpus/effects/causes/, causes-2/ and causes-3/, whose expected.json have the true causes. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { testEffects } from '../../../runs/library/effects.ts';
import { inCorpus } from '../../corpus.ts';
import { flat, tester } from './tested.ts';

const { written } = tester();

async function reportOf(program: string, batch = 'causes'): Promise<string> {
  const at = (name: string) => inCorpus(`effects/${batch}/${program}/${name}`);
  const { exitCode, text } = await testEffects(at('effects.yaml'), { schedule: at('failure.json'), yesSandbox: true });
  expect(exitCode, text).toBe(1);
  return flat(text);
}

test.each([
  ['01', /Cause .*POST \/refunds was sent again, under a new idempotency key/],
  ['02', /Cause .*checkout#1 then sent POST \/charges .* different idempotency keys/],
  ['03', /Cause .*POST \/charges was sent again, without an idempotency key/],
  ['06', /mail is missing .* Cause updated answered 200/],
  ['07', /Cause older ran "UPDATE sellers/],
  ['10', /> \d+ cancel#1 UPDATE stock .* Cause cancel#1 read "SELECT status .* cancel#1 then .*"UPDATE stock/],
  ['11', /> \d+ cancel#1 UPDATE stock .* Cause cancel#1 read "SELECT status .* cancel#1 then ran "UPDATE stock/],
  ['12', /Cause cancel read .* cancel then ran "UPDATE orders/],
  ['14', /> \d+ fulfil#2 POST \/transfers.* Cause after the restart .* under a new idempotency key/],
  ['17', /Cause webhook#1 ran "INSERT INTO events .* the program was killed; then webhook#2 ran .*\(no row\)/],
  ['18', /Cause in webhook, POST \/subscriptions had no effect .* yet webhook was acknowledged/],
  ['20', /Cause in checkout, POST \/release did not go through/],
])('the report of %s names the harmful step', async (program, step) => {
  expect(await reportOf(program)).toMatch(step);
});

test.each([
  ['04', /Cause run#2, a repeat of run#1, was carried out anew.* job last went from 1 to 2 during run#2 Fix/],
  ['05', /Cause paid answered 200; then failed answered 200.* payment last went from 1 to 0 during failed Faults/],
  ['08', /Cause succeeded answered 200; then failed answered 200.* payment last went from 1 to 0 during failed Faults/],
  ['09', /Cause .* then cancel#2 answered 200.* from true to broken during cancel#2 Faults/],
  ['13', /Cause buy sent .* answered 409.* to broken during buy, after it sent POST \/deliveries \(it was declined/],
  ['19', /Cause .* answered 409.* from true to broken during checkout#2 \(for another order\) Faults/],
])('the report of %s, whose harmful write is in SQLite, says when the record changed', async (program, change) => {
  expect(await reportOf(program)).toMatch(change);
});

test.each([
  ['15', /> \d+ send#2 POST \/mail.* Cause after the restart the request was sent again/],
  ['16', /Cause payout#1 sent POST \/transfers .* killed; then payout#2 answered 409/],
])('the report of %s, whose harmful write no book shows, names the requests around it', async (program, requests) => {
  expect(await reportOf(program)).toMatch(requests);
});

test('without a key, a refusal after a kill may mean "done already", so the money that stands is a warning', async () => {
  const cwd = fileURLToPath(new URL('../../corpus/effects/causes/16', import.meta.url));
  const file = readFileSync(`${cwd}/effects.yaml`, 'utf8').replace(/^key: .*/m, `cwd: ${JSON.stringify(cwd)}`);
  const { exitCode, text } = await testEffects(written(file, 'keyless.yaml'), {
    only: 'kill-after',
    depth: 1,
    yesSandbox: true,
  });
  expect([exitCode, flat(text)]).toEqual([0, expect.stringContaining('while transfer stands at api')]);
});

test.each([
  ['01', /> \d+ webhook#1 UPDATE products .* Cause webhook#1 payment.done read .* then ran .*"UPDATE products/],
  [
    '02',
    /> \d+ webhook#1 INSERT INTO events .* Cause webhook#1 .*\(the reply was 503\), ran "INSERT INTO events .* webhook#2 .* answered 200/,
  ],
  ['03', /Cause in the program \(outside any request\), POST \/messages had no effect.* to 0 \(error\) outside/],
  ['04', /Cause .* killed.* from 0 \(pending\) to 0 \(processing\)/],
  ['05', /started again .*> \d+ \S+ POST \/messages.* Cause after the restart the request was sent again/],
  ['06', /Cause .* to 0 \(failed\) during pay, after it sent GET \/payments\/payment_1 \(the reply was 503\)/],
  ['07', /> \d+ topup#2 POST \/charges.* Neither call had an idempotency key/],
  ['08', /Cause in refund, POST \/refunds did not go through.* After that call it ran "UPDATE orders/],
  ['09', /Cause while book#1 waited .* book#1 then sent POST \/events/],
  [
    '10',
    /^[^>]*> \d+ redelivery UPDATE orders [^>]*> \d+ program .* Cause redelivery ran "UPDATE orders .* Before that, .* cancel sent POST \/refunds .* to 1 \(processing\) when redelivery ran "UPDATE orders/,
  ],
  [
    '11',
    /^(?!.*> \d+ checkout#2).*> \d+ checkout#1 POST \/holds.* Cause checkout#1 sent POST \/holds .* ran "UPDATE orders.* No abort \(POST \/voids\) was sent/,
  ],
  ['12', /Cause .* from true to broken during webhook#2/],
  ['13', /> \d+ refund#2 POST \/refunds.* different idempotency keys Fix .* the id of the order or refund/],
  ['14', /Cause (.* at the same time|.*while \S+ waited|\S+ read ).* idempotency key/],
  ['15', /Cause the program \(outside any request\) ran "UPDATE products SET stock = stock \+ \?/],
  ['16', /> \d+ failed UPDATE orders .* Cause failed ran "UPDATE orders/],
  ['17', /> \d+ generate COMMIT .* Cause generate .* ran "COMMIT" \(the reply was lost\), ran "UPDATE accounts/],
  [
    '18',
    /> \d+ webhook#1 INSERT INTO events .* Cause webhook#1 ran "INSERT INTO events .* killed; then webhook#2 .* answered 200/,
  ],
  [
    '19',
    /Cause in pay, POST \/transactions took effect and got no clear answer, yet pay was refused.* to 0 \(failed\) during pay/,
  ],
  [
    '20',
    /^[^>]*> \d+ webhook INSERT INTO refunds .* Cause refund ran .* when webhook refund.done ran "INSERT INTO refunds/,
  ],
])('the report of %s in the second batch tells what led to the harm', async (program, told) => {
  expect(await reportOf(program, 'causes-2')).toMatch(told);
});

test('an event that was handled comes again after a later action', async () => {
  const file = fileURLToPath(new URL('../../corpus/effects/causes-2/10/first.effects.yaml', import.meta.url));
  const { text } = await testEffects(file, { only: 'webhook-twice', depth: 1, yesSandbox: true });
  expect(flat(text)).toMatch(
    /Cause webhook#2 payment.done ran "UPDATE orders.* Faults webhook-twice at cancel\/api earlier/,
  );
});

test('after a pending answer, the sign that is proposed for an unknown one is what tells of a failure', async () => {
  const cwd = fileURLToPath(new URL('../../corpus/effects/causes-2/03', import.meta.url));
  const file = readFileSync(`${cwd}/effects.yaml`, 'utf8').replace(/done: .*/, 'pending: { /status: queued }');
  const { text } = await testEffects(written(`${file}cwd: ${JSON.stringify(cwd)}`, 'pending.yaml'), {
    schedule: `${cwd}/failure.json`,
    yesSandbox: true,
  });
  expect(flat(text)).toContain('a sign such as {"/status":"error"}');
});

test.each([
  ['01', /Cause in compose, POST \/mail had no effect/],
  ['02', /> \d+ refund POST \/refunds.* Cause .*POST \/transfers \(the reply was 503\), ran "UPDATE refunds/],
  ['03', /Cause in tick#1, POST \/credits did not go through.* Before that call it ran "UPDATE bets/],
  ['04', /Cause .*\(outside any request\) ran "DELETE FROM reservations.* neither cancelled nor refunded/],
  ['05', /> \d+ payment-fails UPDATE orders/],
  ['06', /Cause pay-again sent POST \/sessions .* then page /],
  ['07', /Cause .*POST \/mail \(mail took effect; the reply was 500\)/],
  ['08', /> \d+ refund#2 POST \/refunds.* without an idempotency key/],
  ['09', /^(?!.*wrote only there).* Cause .*POST \/charges was sent again.* Passes /],
  ['10', /premium is missing .* Cause .* then activate .* then paid /],
  ['11', /Cause approve-both .* 2 booking for order-1a \(confirmed, confirmed\)/],
  ['12', /Cause .* from 1 \(paid\) to 0 \(free\) during created/],
  ['13', /mail-ann took effect twice .* Cause .*POST \/mail was sent again/],
  ['14', /Cause .*POST \/mail.* after refund ran "INSERT INTO mails .* webhook refund.done ran "INSERT INTO mails/],
  ['15', /Cause transact#1 answered 200; then the program was killed/],
  ['16', /Cause paid#2, a repeat of paid#1, .* from 1 to 2 during paid#2/],
  ['17', /^(?!.*> \d+ checkout).* Cause .*refund#1 sent POST \/refunds \(it was accepted, and will fail\)/],
  [
    '18',
    /^[^>]*balance > [^>]*> \d+ payout INSERT INTO runs [^>]*> \d+ payout UPDATE miners [^>]*> \d+ program .* Cause payout read .* before earn/,
  ],
  ['19', /^(?!.*wrote only there).* Cause .*POST \/mail was sent again, without an idempotency key.* Passes /],
  ['20', /> \d+ checkout#1 UPDATE products .* Cause checkout#1 read .* before checkout#2/],
])('the report of %s in the third batch tells what led to the harm', async (program, told) => {
  expect(await reportOf(program, 'causes-3')).toMatch(told);
});

test.each(['10', '12'])('webhook-late alone brings the event of %s after the next action', async (program) => {
  const file = inCorpus(`effects/causes-3/${program}/first.effects.yaml`);
  const { text } = await testEffects(file, { only: 'webhook-late', depth: 1, yesSandbox: true });
  expect(flat(text)).toMatch(/Faults followed at activate\/answer and the late webhook of/);
});
