/** Where compensation is owed and nothing comes of it, the side that is silent is blamed, and the other one is not. */
import { expect, test } from 'vitest';
import { delegationDraft, delegationFor, ran } from './fixture.ts';

const RUNS = 1_500;
const fallen = (draft: string) => [
  ...ran(delegationDraft(draft), delegationFor({ example: 'purchase' }), 'silence', RUNS).violated.keys(),
];

test.each([
  ['asks only once', 'delegator.open.TIMER.retry'],
  ['no longer asks after a restart', 'delegator.open.RESTART:otherwise/resume_retry'],
])('a delegator that %s is blamed for it, and the organization is not', (_what, omission) => {
  const violated = fallen(`gate-reference+omit=${omission}`);
  expect(violated).toContain('GATE-ASK');
  expect(violated).not.toContain('GATE-ANSWER');
});

test('an organization that never answers is blamed for it, and the delegator that goes on asking is not', () => {
  const violated = fallen('gate-reference+omit=organization.completed.COMPENSATE');
  expect(violated).toContain('GATE-ANSWER');
  expect(violated).not.toContain('GATE-ASK');
});
