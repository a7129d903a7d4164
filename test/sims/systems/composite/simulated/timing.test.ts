/** Durations of a run: what a document says of a provider is obeyed child by child. */
import { describe, expect, test } from 'vitest';
import { TIMERS } from '../../../../../model/names.ts';
import { PROPERTIES } from '../../../../../properties/registry.ts';
import type { Act } from '../../../../../sims/composite/act.ts';
import { MAIN_SCENARIOS } from '../../../../../sims/composite/built-in-scenarios.ts';
import { Campaign } from '../../../../../sims/run/campaign/campaign.ts';
import { timingOf } from '../../../../../sims/systems/composite/simulated/timing.ts';
import { composite, scenarioNamed } from '../../../fixture.ts';
import { actOf } from '../../../model-checker/acts.ts';

const WEEK = 604_800_000;

/** Two children of which the first ones have these expiries. */
const expiring = (...expiries: readonly (number | undefined)[]): Act => {
  const act = actOf(2);
  return {
    ...act,
    children: act.children.map((child, index) => {
      const expiry = expiries[index];
      return expiry === undefined ? child : { ...child, providerExpiryMs: expiry };
    }),
  };
};
const providerTimers = (act: Act) => {
  const { durations } = timingOf(act, scenarioNamed('calm'));
  return [1, 2].map((party) => durations[party]?.[TIMERS.indexOf('provider')]);
};

describe('the expiry of a provider', () => {
  test('is a little after each TTL where the act says nothing', () => {
    expect(providerTimers(actOf(2))).toEqual([1200, 1200]);
  });

  test('is what the act says, and never comes for a child of which it says nothing', () => {
    expect(providerTimers(expiring(WEEK))).toEqual([WEEK, Number.POSITIVE_INFINITY]);
    expect(providerTimers(expiring(300, WEEK))).toEqual([300, WEEK]);
  });

  const splits = (act: Act) => {
    const campaign = new Campaign(composite('reference+provider_autovoid=at_time'), {
      act,
      scenarios: MAIN_SCENARIOS,
      seed: 'expiry',
    });
    return campaign.block(0, 600, false).violations[PROPERTIES.findIndex(({ id }) => id === 'T1')];
  };

  test('splits an act where it comes soon after the TTL, and never where a card authorization lives for a week', () => {
    expect(splits(expiring(1100, 1100))).toBeGreaterThan(0);
    expect(splits(expiring(WEEK, WEEK))).toBe(0);
  });
});
