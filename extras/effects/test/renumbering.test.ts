/** A replay tries the other numbers of its points before it passes. */
import { expect, test } from 'vitest';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import type { SavedFailure } from '../../../extras/effects/search/plan.ts';
import { withRenumbering } from '../../../extras/effects/search/renumbering.ts';
import type { RunSummary } from '../../../extras/effects/search/run.ts';

const CALL = 'pay/sql(COMMIT)';
const SAVED = 'SAGA-DOUBLE.credit';
const killsAt = (numbers: readonly number[]): FaultSchedule =>
  numbers.map((number) => ({ at: `${CALL}#${number}`, fault: 'kill-after' }));

/** Replays kills at the `saved` numbers, in a program with so many commits that `outcomes` describes by the numbers of its kills. */
function replay(saved: readonly number[], outcomes: Readonly<Record<string, Partial<RunSummary>>>, commits = 4) {
  const points = Array.from({ length: commits }, (_, index) => ({ id: `${CALL}#${index + 1}`, call: CALL }));
  const passed = { points, broken: [], alsoBroken: [], warnings: [], unjudged: null } as unknown as RunSummary;
  const play = async (schedule: FaultSchedule) => ({
    ...passed,
    ...outcomes[schedule.map(({ at }) => at.split('#')[1]).join()],
  });
  const failure = { steps: killsAt(saved), breaks: [SAVED] } as SavedFailure;
  return withRenumbering([failure], play)(killsAt(saved), passed);
}

test.each([
  [[2], '1'],
  [[2], '4'],
  [[1, 2], '3,4'],
])('a failure that was saved at %j is found at %s', async (saved, now) => {
  expect(await replay(saved, { [now]: { broken: [SAVED] } })).toMatchObject({ broken: [SAVED] });
});

test('another bug at another number does not keep the saved one from being fixed', async () => {
  expect(await replay([2], { 1: { broken: ['EFFECT-ACK.credit'] } })).toMatchObject({ broken: [], warnings: [] });
});

test('a number that cannot be judged keeps the replay from passing', async () => {
  expect(await replay([2], { 3: { unjudged: 'it hung' } })).toMatchObject({ unjudged: 'it hung' });
});

test('a warning says if numbers were left out', async () => {
  expect(await replay([2], {}, 110)).toMatchObject({
    warnings: [{ text: expect.stringContaining('only the 100 nearest') }],
  });
});
