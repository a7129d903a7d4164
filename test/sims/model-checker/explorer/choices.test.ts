/** A schedule by numbers must mean the same in every process, whatever somebody has looked at before. */
import { expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { StepChoices } from '../../../../sims/model-checker/explorer/choices.ts';
import { parseAllowOption } from '../../../../sims/systems/composite/model-checked/allow-option.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { compositeContext } from '../../../../sims/systems/composite/model-checked/context.ts';
import { actOf } from '../acts.ts';

function stepChoices(): StepChoices {
  const draft = parseDraft('reference');
  const allowed = parseAllowOption('usual');
  if (!draft.ok || !allowed.ok) throw new Error('no reference');
  return new StepChoices(compositeContext(draft.value, actOf(2), { ...FAULT_FREE, ...allowed.value }));
}

const wordsAlong = (choices: StepChoices, numbers: readonly number[]) => {
  return choices.after(choices.stepsOf(numbers) ?? []).map(({ words, step }) => `${words} (${step.name})`);
};

test('the order of the possible steps does not depend on where one has been before', () => {
  const fresh = stepChoices();
  const used = stepChoices();
  for (const first of [1, 2, 3])
    for (const second of [0, 1, 2]) for (const third of [0, 1, 2]) used.stepsOf([first, second, third]);
  for (const path of [[0], [0, 1], [0, 1, 2], [0, 2, 1, 3]])
    expect(wordsAlong(used, path)).toEqual(wordsAlong(fresh, path));
});

test('the numbers of steps lead to the same steps again', () => {
  const choices = stepChoices();
  const numbers = [0, 2, 1, 3, 2];
  const steps = choices.stepsOf(numbers);
  expect(steps).toHaveLength(5);
  expect(choices.indexesOf(steps ?? [])).toEqual(numbers);
});

test('a step that is not possible leads nowhere', () => {
  expect(stepChoices().stepsOf([0, 99])).toBeUndefined();
});
