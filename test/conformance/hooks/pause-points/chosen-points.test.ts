/** The changes before which a call is stopped, if it has more than there are orders. */
import { expect, test } from 'vitest';
import { sampleOfStepNumbers } from '../../../../conformance/hooks/pause-points/chosen-points.ts';

/** Each `+` is a write that continues another, and each `o` is any other change. */
test.each([
  ['', 3, []],
  ['o++', 3, [1, 2, 3]],
  ['o+++o++o', 3, [1, 5, 8]],
  ['o++++++o', 4, [1, 3, 6, 8]],
  ['ooooooooo', 3, [2, 5, 8]],
])('of the changes "%s", %i orders go to %j', (changes, most, points) => {
  const parsed = [...changes].map((change) => ({ continuesWrite: change === '+' }));
  expect(sampleOfStepNumbers(parsed, most)).toEqual(points);
});
