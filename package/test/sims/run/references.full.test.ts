/** The default search: seeded runs of the three references violate nothing that is required, whatever the seed is. */
import { expect, test } from 'vitest';
import { SAGA_SCENARIOS } from '../../../../extras/sagas/system/scenario.ts';
import { SagaSystem } from '../../../../extras/sagas/system/system.ts';
import { planOf, sagaDraft } from '../../../../extras/sagas/test/system/fixture.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { Campaign, type CampaignPlan, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import type { System } from '../../../../sims/system.ts';
import { DELEGATION_SCENARIOS } from '../../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../../sims/systems/delegation/system.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';
import { strictAct } from '../../../../test/sims/act-fixture.ts';
import { composite } from '../../../../test/sims/fixture.ts';
import { delegationDraft, exampleOf } from '../../../../test/sims/systems/delegation/fixture.ts';

const SEED = `${seedOr(1)}`;
/** The whole search is as long as that of `finality sim`. */
const RUNS = sizeOf({ sample: 500, whole: 20_000 });

/** A failure shows each failing run with its property, its scenario and its choices. */
function expectNoViolation(system: System, subject: Pick<CampaignPlan, 'act' | 'scenarios'>): void {
  const plan = { ...subject, seed: SEED };
  const required = system.properties.filter((each) => system.isRequired(each)).map(({ id }) => id);
  const { failing } = new Campaign(system, plan).block(0, RUNS, false);
  const violations = failing
    .filter(({ property }) => required.includes(property))
    .map((run) => ({ ...run, scenario: scenarioOf(plan, run.run).name }));
  expect(violations, `seed ${SEED}: ${JSON.stringify(violations[0])}`).toEqual([]);
}

test('a composite', () => expectNoViolation(composite(), { act: strictAct(), scenarios: MAIN_SCENARIOS }));

test.each(['purchase', 'transfers', 'hotel', 'report-upload'] as const)('the task %s', (example) => {
  const system = new DelegationSystem(delegationDraft('gate-reference'));
  expectNoViolation(system, { act: exampleOf(example), scenarios: DELEGATION_SCENARIOS });
});

test.each(['order-payment-shipment', 'access-revocation', 'procurement'] as const)('the workflow %s', (example) => {
  expectNoViolation(new SagaSystem(sagaDraft('saga-reference')), { act: planOf(example), scenarios: SAGA_SCENARIOS });
});
