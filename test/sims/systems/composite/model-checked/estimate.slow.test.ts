import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../../properties/registry.ts';
import { FAULT_FREE } from '../../../../../sims/systems/composite/model-checked/bounds.ts';
import {
  type Estimate,
  estimateOf,
  estimatingIfTooLarge,
} from '../../../../../sims/systems/composite/model-checked/estimate.ts';
import { isStepProperty } from '../../../../../sims/systems/composite/model-checked/observer.ts';
import { actOf } from '../../../model-checker/acts.ts';

const draft = parseDraft('reference');
const options = { deadMessages: true, symmetry: true };

function estimated(children: number, mostBytes: number): Estimate | undefined {
  if (!draft.ok) throw new Error('no reference');
  const judged = PROPERTIES.filter(isStepProperty);
  const slices = estimatingIfTooLarge(draft.value, actOf(children), FAULT_FREE, judged, { ...options, mostBytes });
  for (;;) {
    const slice = slices.next();
    if (slice.done === true) return slice.value;
  }
}

describe('an estimate', () => {
  test('grows with every child by as much as the third added, and by what the monitors remember', () => {
    expect(estimateOf([10, 100, 40], 4)).toBe(16_000);
    expect(estimateOf([10, 100, 10], 5)).toBe(10_000);
  });

  test('is made from five children on, and only speaks where there is far too little room', () => {
    expect(estimated(4, 1)).toBeUndefined();
    expect(estimated(5, 2 ** 40)).toBeUndefined();
    expect(estimated(16, 2 ** 20)?.states).toBeGreaterThan(1_000_000);
  });
});
