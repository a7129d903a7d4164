/** `sim` against `verify`, on protocols that are generated. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { verifyingProtocol } from '../../../../extras/own-models/protocol/verification.ts';
import { GENERIC_SCENARIOS, type GenericScenario } from '../../../../sims/generic/scenario.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { sizeOf } from '../../../../test/search.ts';
import { finished } from '../../../../test/sims/systems/delegation/fixture.ts';
import { smallProtocols } from './arbitrary.ts';
import { systemOf } from './fixture.ts';

const OPTIONS = { symmetry: true, deadMessages: true, mostStates: 1_000_000, mostBytes: Number.POSITIVE_INFINITY };
/** The default of `finality sim`. */
const MAX_RUNS = 20_000;
const BLOCK = 500;
/** A schedule that needs five faults at the right moments is too rare for the usual scenarios. In these it must come up. */
const HARSH_SCENARIOS: readonly GenericScenario[] = GENERIC_SCENARIOS.map((scenario) => ({
  ...scenario,
  faults: { ...scenario.faults, mishap: 48, duplication: 32 },
}));
const MAX_HARSH_RUNS = 400_000;

test('sim violates the properties that verify violates, and no other', async () => {
  const verdicts = { violated: 0, other: 0 };
  let withRareViolation = 0;
  const agree = fc.property(smallProtocols, (definition) => {
    const system = systemOf(definition);
    const { participants } = definition;
    const { result } = finished(verifyingProtocol(system, { ...OPTIONS, participants }));
    expect(result.bounded).toBeNull();
    const expected = result.properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
    const found = new Set<string>();
    const simulate = (scenarios: readonly GenericScenario[], runs: number) => {
      const campaign = new Campaign(system, { act: { participants }, scenarios, seed: '1' });
      for (let from = 0; from < runs && (from === 0 || found.size < expected.length); from += BLOCK)
        for (const { property } of campaign.block(from, BLOCK, false).failing) found.add(property);
    };
    simulate(GENERIC_SCENARIOS, MAX_RUNS);
    if (found.size < expected.length) {
      withRareViolation++;
      simulate(HARSH_SCENARIOS, MAX_HARSH_RUNS);
    }
    expect([...found].sort()).toEqual(expected.toSorted());
    verdicts.violated += expected.length;
    verdicts.other += result.properties.length - expected.length;
  });
  const numRuns = sizeOf({ sample: 25, whole: 300 });
  await fc.assert(agree, { numRuns, endOnFailure: true });
  expect(withRareViolation, 'protocols on which the default runs miss a violation').toBeLessThan(numRuns / 100);
  expect(Math.min(verdicts.violated, verdicts.other)).toBeGreaterThan(numRuns);
});
