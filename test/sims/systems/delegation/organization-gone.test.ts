/** An organization that is gone returns once the run stands still, so that closure is judged, and its return hides nothing. */
import { expect, test } from 'vitest';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { DELEGATION_SCENARIOS } from '../../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../../sims/systems/delegation/system.ts';
import { delegationDraft, PURCHASE } from './fixture.ts';

const RUNS = 60;

function tallyOf(draft: string, property: string) {
  const system = new DelegationSystem(delegationDraft(draft));
  const scenarios = DELEGATION_SCENARIOS.filter(({ organizationLeaves }) => organizationLeaves);
  const block = new Campaign(system, { act: PURCHASE, scenarios, seed: '1' }).block(0, RUNS, false);
  const at = system.properties.findIndex(({ id }) => id === property);
  return { violations: block.violations[at], unjudged: block.unjudged[at], exercised: block.exercised[at] };
}

test('GATE-CLOSE is judged in every run of the reference, and exercised in most', () => {
  const { exercised, ...rest } = tallyOf('gate-reference', 'GATE-CLOSE');
  expect(rest).toEqual({ violations: 0, unjudged: 0 });
  expect(exercised).toBeGreaterThan(RUNS / 2);
});

test('a delegator without a deadline still violates GATE-ALERT, which only the long silence shows', () => {
  const draft = 'gate-reference+omit=delegator.revocation_pending_compensation.TIMER.deadline';
  expect(tallyOf(draft, 'GATE-ALERT').violations).toBeGreaterThan(0);
});
