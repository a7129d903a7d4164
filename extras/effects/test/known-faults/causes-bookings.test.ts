/** The reports of the recorded failures in extras/effects/test/corpus/effects/causes-bookings/, whose expected.json has the true causes. */
import { expect, test } from 'vitest';
import { CAUSES_BOOKINGS } from './batches.ts';
import { reportOf } from './judged.ts';

test.each([
  ['01-returns', /Cause \[twice\/new-key .*POST \/refunds was sent again]/],
  ['02-convention-registration', /Cause .*checkout#1 then sent POST \/charges .* different idempotency keys/],
  ['03-invoice-collection', /Cause \[twice\/no-key .*POST \/charges was sent again]/],
  ['06-download-access', /mail is missing .* Cause updated answered 200/],
  ['07-seller-payout-eligibility', /Cause older ran "UPDATE sellers/],
  [
    '10-culture-pass',
    /> \d+ cancel#1 UPDATE stock .* Cause cancel#1 read "SELECT status .* cancel#1 then .*"UPDATE stock/,
  ],
  [
    '11-weekend-stays',
    /> \d+ cancel#1 UPDATE stock .* Cause cancel#1 read "SELECT status .* cancel#1 then ran "UPDATE stock/,
  ],
  ['12-ride-search', /Cause cancel read .* cancel then ran "UPDATE orders/],
  ['14-swap-fulfilment', /> \d+ fulfil#2 POST \/transfers.* Cause \[twice\/new-key when: after the restart /],
  [
    '17-credit-top-ups',
    /Cause webhook#1 ran "INSERT INTO events .* the program was killed; then webhook#2 ran .*\(no row\)/,
  ],
  [
    '18-subscriptions',
    /Cause in webhook, \[missing\/unclear call: POST \/subscriptions;.* said: webhook was acknowledged/,
  ],
  ['20-order-saga', /Cause in checkout, \[left\/undo-unconfirmed call: POST \/release]/],
])('the report of effects/causes-bookings/%s names the harmful step', async (program, step) => {
  expect(await reportOf(CAUSES_BOOKINGS, program)).toMatch(step);
});

test.each([
  [
    '04-paid-workflows',
    /Cause run#2, a repeat of run#1, was carried out anew.* job last went from 1 to 2 during run#2 Fix/,
  ],
  [
    '05-course-sales',
    /Cause paid answered 200; then failed answered 200.* payment last went from 1 to 0 during failed Faults/,
  ],
  ['09-tickets', /Cause .* then cancel#2 answered 200.* from true to broken during cancel#2 Faults/],
  [
    '13-game-shop',
    /Cause buy sent .* answered 409.* to broken during buy, after it sent POST \/deliveries \(it was declined/,
  ],
  ['19-cart-checkout', /Cause .* answered 409.* from true to broken during checkout#2 \(for another order\) Faults/],
])(
  'the report of effects/causes-bookings/%s, whose harmful write is in SQLite, says when the record changed',
  async (program, change) => {
    expect(await reportOf(CAUSES_BOOKINGS, program)).toMatch(change);
  },
);

test.each([
  ['15-voucher-mail', /> \d+ send#2 POST \/mail.* Cause \[twice\/no-key when: after the restart the request/],
  ['16-pool-payouts', /Cause payout#1 sent POST \/transfers .* killed; then payout#2 answered 409/],
])(
  'the report of effects/causes-bookings/%s, whose harmful write no book shows, names the requests around it',
  async (program, requests) => {
    expect(await reportOf(CAUSES_BOOKINGS, program)).toMatch(requests);
  },
);
