/** The reports of the recorded failures in extras/effects/test/corpus/effects/causes-wallets/, whose expected.json has the true causes. */
import { expect, test } from 'vitest';
import { CAUSES_WALLETS } from './batches.ts';
import { reportOf } from './judged.ts';

test.each([
  [
    '01-record-shop',
    /> \d+ webhook#1 UPDATE products .* Cause webhook#1 payment.done read .* then ran .*"UPDATE products/,
  ],
  [
    '02-course-memberships',
    /> \d+ webhook#1 INSERT INTO events .* Cause webhook#1 .*\(the reply was 503\), ran "INSERT INTO events .* webhook#2 .* answered 200/,
  ],
  [
    '03-site-mail-queue',
    /Cause in the program \(outside any request\), \[missing\/unclear call: POST \/messages;.* to 0 \(error\) outside/,
  ],
  [
    '04-miner-withdrawals',
    /Cause .*outside any request\) sent POST \/transfers .* killed.* no transfer .*\(processing\)/,
  ],
  [
    '05-project-digests',
    /started again .*> \d+ \S+ POST \/messages.* Cause \[twice\/no-lookup when: after the restart the request/,
  ],
  [
    '06-lightning-accounts',
    /Cause .* to 0 \(failed\) during pay, after it sent GET \/payments\/payment_1 \(the reply was 503\)/,
  ],
  ['07-cloud-credit-top-ups', /> \d+ topup#2 POST \/charges.* Neither call had an idempotency key/],
  [
    '08-download-shop',
    /Cause in refund, \[left\/undo-unconfirmed call: POST \/refunds].* After that call it ran "UPDATE orders/,
  ],
  ['09-meeting-scheduler', /Cause while book#1 waited .* book#1 then sent POST \/events/],
  [
    '10-pay-later-shop',
    /^[^>]*> \d+ redelivery UPDATE orders [^>]*> \d+ program .* Cause redelivery ran "UPDATE orders .* Before that, .* cancel sent POST \/refunds .* to 1 \(processing\) when redelivery ran "UPDATE orders/,
  ],
  [
    '11-food-hub',
    /^(?!.*> \d+ checkout#2).*> \d+ checkout#1 POST \/holds.* Cause checkout#1 sent POST \/holds .* ran "UPDATE orders.* No abort \(POST \/voids\) was sent/,
  ],
  ['12-image-credit-packs', /Cause .* from true to broken during webhook#2/],
  [
    '13-storefront-payment-app',
    /> \d+ refund#2 POST \/refunds.* different idempotency keys Fix .* the id of the order or refund/,
  ],
  ['14-event-registrations', /Cause (.* at the same time|.*while \S+ waited|\S+ read ).*\[twice\/no-key /],
  ['15-conference-tickets', /Cause the program \(outside any request\) ran "UPDATE products SET stock = stock \+ \?/],
  ['16-merchandise-shop', /> \d+ failed UPDATE orders .* Cause failed ran "UPDATE orders/],
  [
    '17-metered-text-generation',
    /> \d+ generate COMMIT .* Cause generate .* ran "COMMIT" \(the reply was lost\), ran "UPDATE accounts/,
  ],
  [
    '18-bank-transfer-wallets',
    /> \d+ webhook#1 INSERT INTO events .* Cause webhook#1 ran "INSERT INTO events .* killed; then webhook#2 .* answered 200/,
  ],
  [
    '19-coin-wallet',
    /Cause in pay, \[left\/unclear call: POST \/transactions; said: pay was refused.* to 0 \(failed\) during pay/,
  ],
  [
    '20-clothes-shop',
    /^[^>]*> \d+ webhook INSERT INTO refunds .* Cause refund ran .* when webhook refund.done ran "INSERT INTO refunds/,
  ],
])('the report of effects/causes-wallets/%s tells what led to the harm', async (program, told) => {
  expect(await reportOf(CAUSES_WALLETS, program)).toMatch(told);
});
