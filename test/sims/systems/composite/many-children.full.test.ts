/** The limits say 256 children: everything must carry that far. */
import { describe, expect, it } from 'vitest';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { readAnyFailure } from '../../../../runs/kinds/engines.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import type { CompositeScenario } from '../../../../sims/composite/scenario.ts';
import { SeededChoices } from '../../../../sims/run/choices.ts';
import { failureOf } from '../../../../sims/run/failures/failure.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { lengthOf } from '../../../../sims/run/shrinking/length.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';
import { draftNamed } from '../../act-fixture.ts';

const act: Act = {
  compositeId: 'C',
  joinRule: 'ALL_REQUIRED',
  deadlineMs: 8_000,
  compositeHandle: 'current',
  children: Array.from({ length: 256 }, (_, index) => ({
    child: `child-${index}-${'x'.repeat(100)}`,
    ttlMs: 20_000 + index,
    required: true,
    verification: 'ok',
  })),
};

describe('an act with 256 children', () => {
  it('holds under the reference draft in every scenario of the main job', () => {
    const system = new CompositeSystem(REFERENCE);
    const choices = new SeededChoices('');
    for (const [index, scenario] of MAIN_SCENARIOS.entries()) {
      const simulator = system.simulation(act, scenario);
      for (let run = 0; run < 6; run++) {
        choices.reseed(`many/${index}/${run}`);
        expect(simulator.run(choices)).toMatchObject({ violated: 0n, quiet: true });
      }
    }
  });

  it('gives failure files that can be read back', () => {
    const system = new CompositeSystem(draftNamed('reference+M-37'));
    const run = runWithChoices(system, act, MAIN_SCENARIOS[0] as CompositeScenario, {});
    const violation = run.violations.find((each) => each.property === 'RCPT');
    if (violation === undefined) throw new Error('M-37 violates RCPT in every run');
    const failure = failureOf(system, { run, violation, length: lengthOf(run.trace, act.children.length) });
    const read = readAnyFailure(JSON.parse(JSON.stringify(failure)));
    expect(read.ok ? [] : read.problems).toEqual([]);
  });
});
