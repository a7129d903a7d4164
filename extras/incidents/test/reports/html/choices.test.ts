/** What a person may do about a saga must not read as one step after the other. */
import { expect, test } from 'vitest';
import { choices } from '../../../../../extras/incidents/reports/html/choices.ts';
import type { RecoveryCommand } from '../../../../../properties/results/recovery.ts';
import { html } from '../../../../../reports/html/markup.ts';
import { textOf } from '../../../../../test/reports/html/timelines.ts';

const may = (command: RecoveryCommand['command'], more: Partial<RecoveryCommand> = {}): RecoveryCommand => ({
  command,
  isPermitted: true,
  because: 'Why.',
  ...more,
});
const markupOf = (...commands: readonly RecoveryCommand[]): string => html`${choices(commands)}`.markup;
const LAST_RESORTS = [may('accept', { step: 'payment' }), may('hand over')];

test('a question has a branch for each answer, and accepting what is left follows from neither', () => {
  const markup = markupOf(may('ask', { about: 'inverse', step: 'payment' }), ...LAST_RESORTS);
  expect(markup).not.toContain('<ol');
  expect(textOf(markup)).toBe(
    'Do next ask its service whether payment is undone If it is undone → this step is settled If not → undo it under the same key ' +
      'Instead, only if that cannot settle it let the owner accept what is left of payment Why. or hand it to its owner Why.',
  );
});

test('another way for a step stands beside the first one, and a command for another step is no alternative', () => {
  const asks = ['payment', 'mail'].map((step) => may('ask', { about: 'step', step }));
  expect(textOf(markupOf(...asks, may('call', { step: 'payment' })))).toMatch(
    /whether payment took effect .* or call payment again Why\. ask its service whether mail took effect/,
  );
});

test('where no call helps, the decision is all there is', () => {
  expect(textOf(markupOf(...LAST_RESORTS))).toMatch(/^Decide let the owner accept/);
});
