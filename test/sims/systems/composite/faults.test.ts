import { describe, expect, it } from 'vitest';
import { SIMULATED_FAULTS } from '../../../../sims/composite/faults.ts';
import type { CompositeScenario } from '../../../../sims/composite/scenario.ts';
import { SeededChoices } from '../../../../sims/run/choices.ts';
import { ACT, composite, scenarioNamed } from '../../fixture.ts';

/** Some mishaps need a draft that has a rogue coordinator, a log with a second node, or one that forgets. */
const DRAFTS = ['reference', 'reference+coordinator=rogue', 'reference+M-40', 'reference+log_gc=forget'];

/** It strikes while a promise waits for the decision, which takes another mishap beside it. The control N-01 shows it. */
const NOT_ALONE = ['impatience'];

describe('every mishap', () => {
  const calm = scenarioNamed('everything');
  const hashesOf = (draft: string, scenario: CompositeScenario): ReadonlySet<number> => {
    const simulation = composite(draft).simulation(ACT, scenario);
    const hashes = Array.from({ length: 150 }, (_, run) => simulation.run(new SeededChoices(`mishap/${run}`)).hash);
    return new Set(hashes);
  };
  const none = Object.fromEntries(SIMULATED_FAULTS.map(({ key }) => [key, 0])) as CompositeScenario['faults'];
  const quiet = { ...calm, swarm: false, composites: 1, faults: none } as const;

  it('that has no weight changes nothing: all runs are the same', () => {
    for (const draft of DRAFTS) expect(hashesOf(draft, quiet).size, draft).toBe(1);
  });

  it.each(SIMULATED_FAULTS.filter(({ name }) => !NOT_ALONE.includes(name)))(
    '$name, alone, changes what happens',
    ({ key }) => {
      const scenario = { ...quiet, faults: { ...none, [key]: 40 } };
      expect(DRAFTS.some((draft) => hashesOf(draft, scenario).size > 1)).toBe(true);
    },
  );
});
