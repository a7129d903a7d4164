import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { competingAmount } from '../../../../conformance/hooks/trial/competitor.ts';

test('the funds cover a competitor but not both orders, and the two amounts differ', async () => {
  const check = (amount: number, more: number) => {
    const funds = amount + more;
    const competing = competingAmount(funds, amount);
    expect([competing <= funds, competing + amount > funds, competing === amount]).toEqual([true, true, false]);
  };
  const examples: [number, number][] = [
    [1, 1],
    [666_667, 333_333],
    [1_800, 900],
  ];
  await fc.assert(fc.property(fc.integer({ min: 1, max: 50 }), fc.integer({ min: 1, max: 50 }), check), {
    seed: 1,
    examples,
  });
});
