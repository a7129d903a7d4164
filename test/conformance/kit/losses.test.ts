import { expect, test } from 'vitest';
import { JournalLosses, MAX_REMEMBERED } from '../../../conformance/kit/sink/losses.ts';

test('a restored sink remembers only its latest payments, and doubts the reversal of an older one', () => {
  const losses = new JournalLosses(Object({ outside: { store: { signOfLoss: 'restored' } } }));
  const child = (order: number) => ({ compositeId: `order-${order}`, compositeDigest: 'digest', childId: 'bank' });
  for (let order = 0; order <= MAX_REMEMBERED; order++) losses.noteNoEffect(child(order));
  const doubted = [0, 1, MAX_REMEMBERED].map((order) => losses.mayHaveLostReversalOf(child(order)));
  expect(doubted).toEqual([true, false, false]);
});
