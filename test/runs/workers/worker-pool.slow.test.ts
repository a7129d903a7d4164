import { expect, test } from 'vitest';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { onDemandPool } from '../../../runs/workers/worker-pool.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { Campaign } from '../../../sims/run/campaign/campaign.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';

const plan = { act: plainAct(2), scenarios: MAIN_SCENARIOS, seed: 'pool' };
const RUNS = 50;

test.each([
  ['a small campaign stays in this thread', 2, 3 * RUNS, 3],
  ['a large one goes to threads after its first block', 2, 1_000_000, 1],
  ['one worker is this thread', 1, 1_000_000, 3],
])('%s, with the same blocks', async (_, workers, runs, inThisThread) => {
  const system = new CompositeSystem(REFERENCE);
  let steps = 0;
  system.compiled.programs.head.onStep = () => steps++;
  const pool = onDemandPool(workers, system, runs, { events: 1_000_000, processorSeconds: Number.POSITIVE_INFINITY });
  const alone = new Campaign(new CompositeSystem(REFERENCE), plan);
  let here = 0;
  try {
    for (const from of [0, RUNS, 2 * RUNS]) {
      steps = 0;
      const block = await pool.do({ kind: 'block', draft: system.sent, plan, from, runs: RUNS, wantHashes: true });
      expect(block).toEqual(alone.block(from, RUNS, true));
      if (steps > 0) here++;
    }
  } finally {
    await pool.close();
  }
  expect(here).toBe(inThisThread);
});
