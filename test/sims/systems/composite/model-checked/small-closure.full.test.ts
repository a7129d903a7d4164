/** Closure beside a search: what is small enough to be judged every time must still notice a draft that never closes. */

import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../../model/composite/draft.ts';
import type { Act } from '../../../../../sims/composite/act.ts';
import { runToCompletion } from '../../../../../sims/model-checker/slices.ts';
import { checkingSmallSettings } from '../../../../../sims/systems/composite/model-checked/small-closure.ts';
import { sampleOf } from '../../../../search.ts';
import { actOf } from '../../../model-checker/acts.ts';

function closure(name: string, children = 3) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  return runToCompletion(checkingSmallSettings(draft.value, actOf(children)));
}

describe('closure in small composites', () => {
  test.each(sampleOf(['reference', 'reference+profile=mitigation_cdl', 'reference+profile=mitigation_nocdl'], 3))(
    '%s closes on every fair way',
    (name) => {
      expect(closure(name)).toMatchObject({ verdict: 'held', stuck: null, lasso: null });
    },
  );

  test.each([
    ['M-19', 'a child that waits instead of writing ABORT'],
    ['M-26', 'a HOLD that is declared where the log was empty'],
    ['M-27', 'a HOLD that never asks again'],
  ])('%s never closes: %s', (mutation) => {
    const found = closure(`reference+${mutation}`);
    expect(found.verdict).toBe('violated');
    expect((found.searchable.setting as { act: Act }).act.children.length).toBeLessThanOrEqual(2);
  });
});
