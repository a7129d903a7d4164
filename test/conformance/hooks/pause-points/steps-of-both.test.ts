import { expect, test } from 'vitest';
import { stepsCommonToCalls } from '../../../../conformance/hooks/pause-points/steps-of-both.ts';

/** The word `?` is a step without a label. */
const stepsIn = (words: string) =>
  words.split(' ').map((word) => ({ label: word === '?' ? undefined : word, isWrite: true, continuesWrite: false }));

test.each([
  ['a job during the second call', 'BEGIN PAY COMMIT', 'BEGIN POLL COMMIT BEGIN PAY COMMIT', 'BEGIN COMMIT PAY'],
  ['a job during the first call', 'BEGIN POLL COMMIT BEGIN PAY COMMIT', 'BEGIN PAY COMMIT', 'BEGIN PAY COMMIT'],
  ['two transactions in each call', 'MARK COMMIT PAY COMMIT', 'MARK COMMIT PAY COMMIT', 'MARK COMMIT PAY COMMIT'],
  ['steps without labels', '? ?', '? ? ?', '? ?'],
])('the steps that two calls have in common, with %s', (_, first, second, common) => {
  expect(stepsCommonToCalls(stepsIn(first), stepsIn(second))).toEqual(stepsIn(common));
});
