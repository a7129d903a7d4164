import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  describeWrongBalance,
  expectedBalance,
  howMoneyMoved,
  mayBeUnderWay,
  openMovesOf,
  withoutExpiredHolds,
} from '../../../../conformance/hooks/money/expected-balance.ts';
import { parseLedgerBalance } from '../../../../conformance/hooks/money/ledger-results.ts';

test('what is due adds up to the funds, and is read back in every form that a driver returns', async () => {
  const position = fc.record({ amount: fc.nat(1_000), state: fc.constantFrom('none', 'held', 'paid', 'released') });
  const form = fc.constantFrom<(amount: number) => unknown>(
    Number,
    BigInt,
    String,
    (amount) => amount.toFixed(2),
    (amount) => amount || null,
  );
  await fc.assert(
    fc.property(fc.array(position), form, (positions, written) => {
      const { free, held = 0, paid = 0 } = expectedBalance(50_000, positions);
      expect(free + held + paid).toBe(50_000);
      const found = parseLedgerBalance({ free: written(free), held: written(held), paid: written(paid) });
      expect(describeWrongBalance(found, { free, held, paid })).toBeUndefined();
      expect(describeWrongBalance(found, { free, held: held + 1 })).toBe(
        `has free ${free}, held ${held}. Expected free ${free}, held ${held + 1}`,
      );
    }),
  );
});

test.each([
  [undefined, 'no field free'],
  [{ held: 0 }, 'or always { held, paid }'],
  [[{ free: 1 }], 'one object'],
  [{ free: 1, hold: 0 }, 'call that held'],
  [{ free: '$1.00' }, 'no amount'],
])('%j is no balance', (value, why) => expect(() => parseLedgerBalance(value)).toThrow(why));

test('a balance may lack `free`, unless an earlier one had it', () => {
  expect(parseLedgerBalance({ held: null, paid: '7' })).toEqual({ held: 0, paid: 7 });
  expect(() => parseLedgerBalance({ held: 0, paid: 7 }, true)).toThrow('no field free');
});

test('a part of an order is another amount, unless nothing was to be moved', () => {
  const found = { free: 0, held: 50, paid: 0 };
  const due = { free: 16, held: 34, paid: 0 };
  expect(howMoneyMoved('reserve', 17, found, due)).toBe('another amount');
  expect(howMoneyMoved('reserve', 0, found, due)).toBe('too much');
});

test('money is under way only if the open moves can explain the balance', () => {
  const expected = { free: 900, held: 0, paid: 100 };
  const isUnderWay = (free: number, held: number, paid: number) =>
    mayBeUnderWay({ free, held, paid }, expected, [{ hook: 'post', amount: 100 }]);
  expect([isUnderWay(900, 100, 0), isUnderWay(900, 0, 0)]).toEqual([true, true]);
  expect([isUnderWay(900, -100, 200), isUnderWay(1000, 0, 0), isUnderWay(900, 200, 0)]).toEqual([false, false, false]);
});

test('a reserve that the ledger has shown is no open move any more', () => {
  const released = { money: { state: 'released' }, mayHaveHeld: true } as const;
  expect(openMovesOf(released)).toEqual(['reserve', 'release']);
  expect(openMovesOf({ ...released, booked: 'held' })).toEqual(['release']);
  expect(openMovesOf({ ...released, mayHaveHeld: false })).toEqual([]);
});

test('a balance may still show any of its expired holds, and nothing else', async () => {
  const holds = fc.array(
    fc.record({ amount: fc.integer({ min: 2, max: 50 }).map((half) => 2 * half), isShown: fc.boolean() }),
    { maxLength: 6 },
  );
  await fc.assert(
    fc.property(holds, fc.boolean(), (expired, hasHeld) => {
      const expected = expectedBalance(1_000, [{ amount: 100, state: 'held' }]);
      const shown = expired.reduce((sum, { amount, isShown }) => sum + (isShown ? amount : 0), 0);
      const differenceWith = (error: number) => {
        const found = { free: 900 - shown + error, ...(hasHeld && { held: 100 + shown }) };
        const amounts = expired.map(({ amount }) => amount);
        return describeWrongBalance(withoutExpiredHolds(found, expected, amounts), expected);
      };
      expect(differenceWith(0)).toBeUndefined();
      for (const error of [-1, 1, shown + 2]) expect(differenceWith(error)).toBeDefined();
    }),
  );
});
