/** Sagas of the reference hold in every run, and every mutation falls to all that its row names. */

import { describe, expect, it, test } from 'vitest';
import { SAGA_FAMILY } from '../../../../extras/sagas/model/draft.ts';
import { SAGA_MUTATIONS, type WorkflowExample } from '../../../../extras/sagas/model/mutations.ts';
import { SagaSystem } from '../../../../extras/sagas/system/system.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { shrink } from '../../../../sims/run/shrinking/shrink.ts';
import { planOf, ran, sagaDraft } from './fixture.ts';

const EXAMPLES: readonly WorkflowExample[] = [
  'order-payment-shipment',
  'access-revocation',
  'procurement',
  'seat-booking',
];
const RUNS = 2_000;

describe('the reference', () => {
  test.each(EXAMPLES)('holds in every run of %s, and was asked everything', (example) => {
    const plan = planOf(example);
    const { system, violated, exercised } = ran(sagaDraft('saga-reference'), plan, RUNS);
    expect([...violated.keys()]).toEqual([]);
    const possible = system.properties.filter((each) => system.canComeUp(each, plan)).map(({ id }) => id);
    expect(possible.filter((id) => !exercised.includes(id))).toEqual([]);
  });

  it('holds under each safest reading that a switch can choose instead', () => {
    const plan = planOf('order-payment-shipment');
    for (const reading of ['idem_retry_resolves=false', 'after_failed_inverse=policy'])
      expect([...ran(sagaDraft(`saga-reference+${reading}`), plan, 400).violated.keys()]).toEqual([]);
  });
});

test('every property can come up in one of the examples', () => {
  const plans = EXAMPLES.map(planOf);
  const system = new SagaSystem(sagaDraft('saga-reference'));
  expect(system.properties.filter((each) => !plans.some((plan) => system.canComeUp(each, plan)))).toEqual([]);
});

describe.each(SAGA_MUTATIONS)('$id: $title', ({ id, example = 'order-payment-shipment', caughtBy }) => {
  it('falls to all that must notice it, and its schedule holds with the rule back in place', () => {
    const draft = sagaDraft(`saga-reference+${id}`);
    const plan = planOf(example);
    const { system, violated } = ran(draft, plan, RUNS, caughtBy);
    expect([...violated.keys()]).toEqual(expect.arrayContaining([...caughtBy]));
    const [first] = caughtBy;
    const found = first === undefined ? undefined : violated.get(first);
    if (first === undefined || found === undefined) throw new Error(`${id} needs something that notices it`);
    const shortest = shrink(system, { act: plan, scenario: found.scenario, tape: found.tape }, first, true);
    if (shortest === undefined) throw new Error('the same run no longer violates it');
    const { scenario, tape, act } = shortest.run;
    const right = runWithChoices(new SagaSystem(SAGA_FAMILY.withoutMutation(draft)), act, scenario, tape);
    expect(right.violations.map(({ property }) => property)).toEqual([]);
  });
});
