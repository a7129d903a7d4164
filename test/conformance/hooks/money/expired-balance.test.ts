import { expect, test } from 'vitest';
import { differenceAfterExpiry, type ExpiredAccount } from '../../../../conformance/hooks/money/expired-balance.ts';

type Row = [ExpiredAccount['other'], 'post' | 'release', 'done' | 'refused' | 'unknown', number[], boolean];

test.each<Row>([
  ['held', 'release', 'done', [10, 20, 0], true],
  ['held', 'release', 'done', [30, 0, 0], false],
  ['held', 'post', 'refused', [10, 20, 0], true],
  ['held', 'post', 'refused', [10, 0, 20], false],
  ['held', 'post', 'done', [10, 0, 20], false],
  ['held', 'post', 'done', [-10, 20, 20], false],
  ['none', 'post', 'done', [10, 0, 20], true],
  ['none', 'post', 'done', [30, 0, 0], false],
  ['none', 'post', 'refused', [10, 20, 0], true],
  ['none', 'post', 'unknown', [10, 0, 20], true],
  ['none', 'release', 'done', [10, 20, 0], false],
])('the other order is %s, and the late %s is %s: %j is right: %s', (other, hook, outcome, parts, isRight) => {
  const [free = 0, held = 0, paid = 0] = parts;
  const account = { funds: 30, amount: 20, other, lateCall: { hook, outcome } };
  expect(differenceAfterExpiry(account, { free, held, paid }) === undefined).toBe(isRight);
});
