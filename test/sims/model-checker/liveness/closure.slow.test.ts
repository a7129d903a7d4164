/** Theorem 2 over every schedule of two children, and what each of its assumptions is there for. */

import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { property } from '../../../../properties/registry.ts';
import { type ClosureCheckResult, checkingClosure } from '../../../../sims/model-checker/liveness/closure.ts';
import type { Fairness } from '../../../../sims/model-checker/liveness/fairness.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { searchableComposite } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { fullTest, sample } from '../../../level.ts';
import { sampleOf } from '../../../search.ts';
import { actOf } from '../acts.ts';

const ALL: Fairness = { A5: true, A6: true, A7: true };
const BOUNDS: CompositeBounds = { ...FAULT_FREE, coordinatorCrashes: 1, lostReplies: 'all' };

function closure(
  name: string,
  fairness: Partial<Fairness> = {},
  bounds: Partial<CompositeBounds> = {},
): ClosureCheckResult {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  const slices = checkingClosure(
    [searchableComposite(draft.value, actOf(2), { ...BOUNDS, ...bounds })],
    property('T2'),
    200_000,
    { ...ALL, ...fairness },
  );
  for (;;) {
    const slice = slices.next();
    if (slice.done === true) return slice.value;
  }
}

const lastOf = ({ lasso }: ClosureCheckResult) => lasso?.stem.steps.map(({ name }) => name) ?? [];

describe('the reference draft', () => {
  test.each(
    sampleOf(
      [
        ['a crash of the coordinator and lost replies', {}],
        ['an outage of the log and a crash of a child', { childCrashes: 1, logOutages: 1, lostReplies: 'of writes' }],
        ['sinks that refuse', { refusals: true }],
        ['messages that are lost for good, by repeating them', { losses: 2, lostReplies: 'none' }],
      ] as const,
      4,
    ),
  )('can always close and closes on every fair way, with %s', (_, bounds) => {
    expect(closure('reference', {}, bounds)).toMatchObject({ verdict: 'held', stuck: null, lasso: null });
  });

  fullTest('needs A4: once a child is stopped by law, COMMIT closes nothing any more', () => {
    const open = closure('reference', {}, { stops: 1, lostReplies: 'none' });
    expect(open.verdict).toBe('violated');
    expect(open.stuck?.steps.map(({ name }) => name)).toContain('child is stopped by law');
  });

  fullTest('needs A5: nobody is forced to do anything', () => {
    expect(closure('reference', { A5: false }).lasso).not.toBeNull();
  });

  test('needs A6: whoever never gets an answer asks for ever', () => {
    const { lasso, stuck } = closure('reference', { A6: false });
    expect(lasso?.loop.some((step) => step.startsWith('retry fires'))).toBe(true);
    expect(stuck).toBeNull();
  });

  fullTest('needs A7: without a coordinator nobody decides', () => {
    const open = closure('reference', { A7: false });
    expect(open.lasso?.loop).toEqual([]);
    expect(lastOf(open)).not.toContain('deliver VOTE.PREPARED to leg');
  });
});

describe('a wrong draft never closes', () => {
  test.each(
    sample(
      [
        ['M-19', 'a child that waits instead of writing ABORT'],
        ['M-26', 'a HOLD that is declared where the log was empty'],
        ['M-27', 'a HOLD that never asks again'],
      ],
      3,
    ),
  )('%s: %s', (mutation) => {
    const { verdict, lasso } = closure(`reference+${mutation}`);
    expect(verdict).toBe('violated');
    expect(lasso).not.toBeNull();
  });
});

test('a graph with too many states is not judged', () => {
  const draft = parseDraft('reference');
  if (!draft.ok) throw new Error('no reference');
  const slices = checkingClosure([searchableComposite(draft.value, actOf(2), BOUNDS)], property('T2'), 100);
  expect(slices.next()).toMatchObject({ done: true, value: { verdict: 'not judged', lasso: null } });
});
