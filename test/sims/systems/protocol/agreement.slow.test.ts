/** `sim` against `verify`, on protocols that are generated. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { OPEN_SCENARIOS } from '../../../../sims/open/scenario.ts';
import { Campaign } from '../../../../sims/run/campaign.ts';
import { verifyingProtocol } from '../../../../sims/systems/protocol/verification.ts';
import { byLevel } from '../../../level.ts';
import { finished } from '../delegation/fixture.ts';
import { smallProtocols } from './arbitrary.ts';
import { systemOf } from './fixture.ts';

const OPTIONS = { symmetry: true, deadMessages: true, mostStates: 1_000_000, mostBytes: Number.POSITIVE_INFINITY };
/** The default of `finality sim`. */
const MAX_RUNS = 20_000;
const BLOCK = 500;

test('sim violates the properties that verify violates, and no other', () => {
  const verdicts = { violated: 0, other: 0 };
  const agree = fc.property(smallProtocols, (definition) => {
    const system = systemOf(definition);
    const { participants } = definition;
    const { result } = finished(verifyingProtocol(system, { ...OPTIONS, participants }));
    expect(result.bounded).toBeNull();
    const expected = result.properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
    const campaign = new Campaign(system, { act: { participants }, scenarios: OPEN_SCENARIOS, seed: '1' });
    const found = new Set<string>();
    for (let from = 0; from < MAX_RUNS && (from === 0 || found.size < expected.length); from += BLOCK)
      for (const { property } of campaign.block(from, BLOCK, false).failing) found.add(property);
    expect([...found].sort()).toEqual(expected.toSorted());
    verdicts.violated += expected.length;
    verdicts.other += result.properties.length - expected.length;
  });
  const numRuns = byLevel({ run: 25, full: 300 });
  fc.assert(agree, { numRuns, endOnFailure: true });
  expect(Math.min(verdicts.violated, verdicts.other)).toBeGreaterThan(numRuns);
});
