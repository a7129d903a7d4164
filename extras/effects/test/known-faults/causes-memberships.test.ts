/** The reports of the recorded failures in extras/effects/test/corpus/effects/causes-memberships/, whose expected.json has the true causes. */
import { expect, test } from 'vitest';
import { CAUSES_MEMBERSHIPS } from './batches.ts';
import { reportOf } from './judged.ts';

test.each([
  ['01-pocket-mail', /Cause in compose, \[missing\/unclear call: POST \/mail;/],
  [
    '02-payment-platform',
    /> \d+ refund POST \/refunds.* Cause .*POST \/transfers \(the reply was 503\), ran "UPDATE refunds/,
  ],
  [
    '03-multiplier-game',
    /Cause in tick#1, \[missing\/not-resumed call: POST \/credits;.* Before that call it ran "UPDATE bets/,
  ],
  [
    '04-conference-seats',
    /Cause .*\(outside any request\) ran "DELETE FROM reservations.* neither cancelled nor refunded/,
  ],
  ['05-antique-shop', /> \d+ payment-fails UPDATE orders/],
  ['06-invoice-checkout', /Cause pay-again sent POST \/sessions .* then page /],
  ['07-desktop-mail', /Cause .*POST \/mail \(mail took effect; the reply was 500\)/],
  ['08-course-billing', /> \d+ refund#2 POST \/refunds.* Cause \[twice\/no-key /],
  ['09-compute-wallets', /^(?!.*wrote only there).* Cause .*POST \/charges was sent again.* Passes /],
  ['10-job-board-plans', /premium is missing .* Cause .* then activate .* then paid /],
  ['11-rehearsal-rooms', /Cause approve-both .* 2 booking for order-1a \(confirmed, confirmed\)/],
  ['12-magazine-members', /Cause .* from 1 \(paid\) to 0 \(free\) during created/],
  ['13-status-page', /mail-ann took effect twice .* Cause .*POST \/mail was sent again/],
  /** The program's timer may fire before, during or after the webhook. Each order has its own wording, and all must name both inserts. */
  [
    '14-club-memberships',
    /Cause .*POST \/mail.* refund .*ran "INSERT INTO mails .* webhook refund.done .*ran "INSERT INTO mails/,
  ],
  ['15-game-economy', /Cause transact#1 answered 200; then the program was killed/],
  ['16-packing-desk', /Cause paid#2, a repeat of paid#1, .* from 1 to 2 during paid#2/],
  ['17-shoe-shop', /^(?!.*> \d+ checkout).* Cause .*refund sent POST \/refunds \(it was accepted, and will fail\)/],
  [
    '18-mining-pool',
    /^[^>]*balance > [^>]*> \d+ payout INSERT INTO runs [^>]*> \d+ payout UPDATE miners [^>]*> \d+ program .* Cause payout read .* before earn/,
  ],
  [
    '19-workspace-invitations',
    /^(?!.*wrote only there).* Cause \[twice\/no-key .*POST \/mail was sent again.* Passes /,
  ],
  ['20-phone-shop', /> \d+ checkout#1 UPDATE products .* Cause checkout#1 read .* before checkout#2/],
])('the report of effects/causes-memberships/%s tells what led to the harm', async (program, told) => {
  expect(await reportOf(CAUSES_MEMBERSHIPS, program)).toMatch(told);
});
