/** The changes before which a call is stopped, if it has more than there are orders. */
import { expect, test } from 'vitest';
import { chosenSteps, sampleOfStepNumbers } from '../../../../conformance/hooks/pause-points/chosen-points.ts';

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

const stepsFor = (purpose: 'names the order' | 'other work' | 'housekeeping', length: number) =>
  Array.from({ length }, () => ({ isWrite: true, continuesWrite: purpose === 'names the order', purpose }));

test('the steps of the order come first and all, whatever housekeeping there is', () => {
  const steps = [...stepsFor('housekeeping', 50), ...stepsFor('other work', 3), ...stepsFor('names the order', 20)];
  expect(chosenSteps(steps, 16)).toEqual({
    chosen: [...stepsFor('names the order', 20), ...stepsFor('other work', 3), ...stepsFor('housekeeping', 2)],
    lacksWork: false,
  });
});

test('if no step is known to be work, the housekeeping gets the whole sample, and what is left out is a gap', () => {
  expect(chosenSteps(stepsFor('housekeeping', 20), 16)).toEqual({
    chosen: stepsFor('housekeeping', 16),
    lacksWork: true,
  });
});
