/** A sample of `both-engines.full.test.ts`. */
import { expect, test } from 'vitest';
import { draftNamed, expectSameClosure, expectSameVerdicts } from './both-engines.ts';

test('both engines find that the reference holds, and that the published draft splits', () => {
  expect(expectSameVerdicts(draftNamed('reference'), { coordinatorCrashes: 1 })).toEqual([]);
  expect(expectSameVerdicts(draftNamed('published'), {})).toContain('T1');
});

test('both engines find that a child which releases on an empty log splits', () => {
  expect(expectSameVerdicts(draftNamed('reference+M-17'), {})).toContain('T1');
});

test('both engines find that a child which ignores its timer needs the coordinator', () => {
  expect(expectSameClosure(draftNamed('reference+M-19'), { coordinatorCrashes: 1 })).toBe(true);
});
