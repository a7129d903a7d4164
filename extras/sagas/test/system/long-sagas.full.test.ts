/** The search of a saga skips states. These tests compare it with the search that skips none, and run it on a long chain. */
import { describe, expect, it } from 'vitest';
import { SAGA_MUTATIONS } from '../../../../extras/sagas/model/mutations.ts';
import type { SagaPlan } from '../../../../extras/sagas/model/plan.ts';
import { SAGA_BOUNDS } from '../../../../extras/sagas/system/bounds.ts';
import {
  type BusySteps,
  SAFETY,
  searchableSaga,
  usualBusySteps,
  verifyingSaga,
} from '../../../../extras/sagas/system/verification.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { sampleOf } from '../../../../test/search.ts';
import { planOf, sagaDraft } from './fixture.ts';

const ORDER = planOf('order-payment-shipment');
const LIMITS = { mostStates: 5_000_000, mostBytes: Number.POSITIVE_INFINITY };

function chainOf(length: number): SagaPlan {
  const steps = Array.from({ length }, (_, at) => ({
    ...(ORDER.steps[0] as SagaPlan['steps'][number]),
    step: `step-${at}`,
    after: at === 0 ? [] : [`step-${at - 1}`],
  }));
  return { ...ORDER, steps, invariants: [] };
}

function searched(draft: string, plan: SagaPlan, skipsSpentFaults: boolean, busySteps: BusySteps = 'all') {
  const assembly = searchableSaga(sagaDraft(draft), plan, SAGA_BOUNDS, busySteps).assembly(SAFETY);
  const result = explore(new StateSpace(assembly, { deadMessages: true }), { ...PLAIN_SEARCH, skipsSpentFaults });
  const violated = result.violated.map(({ id }) => id).sort();
  return { states: result.states, found: { violated, exercised: result.exercised } };
}

const OF_ORDER = SAGA_MUTATIONS.filter(({ example }) => example === 'order-payment-shipment').map(
  ({ id }) => `saga-reference+${id}`,
);

describe('the search that skips states', { timeout: 600_000 }, () => {
  it('finds in three steps what the full search finds, in fewer states', () => {
    const [full, reduced] = [searched('saga-reference', ORDER, false), searched('saga-reference', ORDER, true)];
    const bounded = searched('saga-reference', ORDER, true, 2);
    expect([reduced.found, bounded.found]).toEqual([full.found, full.found]);
    expect([reduced.states < full.states, bounded.states < reduced.states]).toEqual([true, true]);
  });

  it.each(sampleOf(OF_ORDER, 6))('finds in two steps of %s what the full search finds', (draft) => {
    expect(searched(draft, chainOf(2), true).found).toEqual(searched(draft, chainOf(2), false).found);
  });

  it.each(sampleOf(OF_ORDER, 3))(
    'finds in three steps of %s, of which two may be busy, what two steps show',
    (draft) => {
      const { violated } = searched(draft, chainOf(2), true).found;
      expect(searched(draft, chainOf(3), true, 2).found.violated).toEqual(expect.arrayContaining(violated));
    },
  );
});

describe('the default', { timeout: 600_000 }, () => {
  const verified = (draft: string, plan: SagaPlan, mostStates = LIMITS.mostStates) => {
    const limits = { ...LIMITS, mostStates, closure: true, busySteps: usualBusySteps(plan) };
    return runToCompletion(verifyingSaga(sagaDraft(draft), plan, SAGA_BOUNDS, limits)).result;
  };

  it('gives a verdict on every property for a chain of six steps, and names its bound', () => {
    const { properties, bounds, remarks } = verified('saga-reference', chainOf(6));
    expect(properties.filter(({ required, verdict }) => required && verdict !== 'held')).toEqual([]);
    expect([bounds.at(-1), remarks?.map(({ id }) => id)]).toEqual([{ name: 'busy steps', value: '2' }, ['busy-steps']]);
  });

  it('narrows the bound only if the wider search does not end', () => {
    expect(verified('saga-reference', chainOf(2)).bounds.at(-1)?.value).toBe('all');
    expect(verified('saga-reference', chainOf(2), 8_000)).toMatchObject({
      bounded: null,
      remarks: [{ text: expect.stringContaining('more than one step is busy') }],
    });
  });
});
