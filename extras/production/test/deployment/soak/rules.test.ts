/** The rules of the soak accept each right end of an order, and name each wrong one. */
import { expect, test } from 'vitest';
import { USUAL_TIMES } from './orders.ts';
import { type Account, violationsOf } from './rules.ts';

const COUNTS = { holds: 1, payments: 0, refunds: 0, openHolds: 0, forgottenHolds: 0 };
const RELEASED = { ...COUNTS, isUnderWay: false, isRefusalTold: false, isExcused: false };
const HELD = { ...RELEASED, openHolds: 1 };
const PAID = { ...RELEASED, payments: 1 };
const REFUNDED = { ...PAID, refunds: 1 };
const REFUSED = { ...HELD, isRefusalTold: true };
const LOST = { ...HELD, isExcused: true };

interface End {
  readonly bank: Omit<Account, 'sink'>;
  readonly hotel: Omit<Account, 'sink'>;
  readonly refusedBy?: string;
  readonly isOpen?: boolean;
}

function violationsAfter({ bank, hotel, refusedBy, isOpen = false }: End): readonly string[] {
  const accounts = Object.entries({ bank, hotel }).map(([sink, account]) => ({ ...account, sink }));
  return violationsOf({ ...USUAL_TIMES, id: 'trip', refusedBy }, accounts, isOpen);
}

test.each<[string, End]>([
  ['paid', { bank: PAID, hotel: PAID }],
  ['aborted', { bank: RELEASED, hotel: RELEASED, refusedBy: 'hotel' }],
  ['refunded', { bank: REFUNDED, hotel: REFUSED, refusedBy: 'hotel' }],
  ['not refunded after a loss that is told', { bank: PAID, hotel: LOST, refusedBy: 'hotel', isOpen: true }],
])('an order may be %s', (_, end) => {
  expect(violationsAfter(end)).toEqual([]);
});

test.each<[string, End]>([
  ['at bank is paid 2 times', { bank: { ...PAID, payments: 2 }, hotel: PAID }],
  ['at hotel is released, but committed elsewhere', { bank: PAID, hotel: { ...RELEASED, isExcused: true } }],
  ['at bank is refunded 2 times', { bank: { ...PAID, refunds: 2 }, hotel: REFUSED, refusedBy: 'hotel' }],
  ['at bank is refunded, but no refund is due', { bank: REFUNDED, hotel: PAID }],
  ['at bank is not refunded, and nobody is told', { bank: PAID, hotel: REFUSED, refusedBy: 'hotel' }],
  ['at hotel has a hold of which nobody is told', { bank: REFUNDED, hotel: HELD, refusedBy: 'hotel' }],
  ['at bank is still under way', { bank: { ...PAID, isUnderWay: true }, hotel: PAID }],
  ['is still open at the coordinator', { bank: RELEASED, hotel: RELEASED, isOpen: true }],
])('it is a violation if an order %s', (violation, end) => {
  expect(violationsAfter(end)).toEqual([`trip ${violation}`]);
});
