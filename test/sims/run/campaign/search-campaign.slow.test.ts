import { expect, test } from 'vitest';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { searchCampaign } from '../../../../sims/run/campaign/search-campaign.ts';
import { checkReplay } from '../../../../sims/run/failures/replay.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { strictAct } from '../../act-fixture.ts';
import { composite } from '../../fixture.ts';

test('properties with one cause share its run, and each has a failure that replays', async () => {
  const system = composite('reference+M-20');
  const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: '1' };
  const { result, found } = await searchCampaign(inThisThread(), system, plan, 600, 1);
  const violated = result.properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
  expect(violated.length).toBeGreaterThan(4);
  expect(found.map(({ failure }) => failure.property)).toEqual(violated);
  expect(new Set(found.map(({ summary }) => summary.run)).size).toBeLessThanOrEqual(2);
  for (const { failure } of found) {
    const run = runWithChoices(system, failure.act as never, failure.scenario as never, failure.tape);
    expect(checkReplay(failure, system, run)).toMatchObject({ violation: { property: failure.property } });
  }
});
