import { describe, expect, it } from 'vitest';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { runWithChoices, traceUntilViolation } from '../../../../sims/run/run.ts';
import { compareLengths, lengthOf } from '../../../../sims/run/shrinking/length.ts';
import { shrink } from '../../../../sims/run/shrinking/shrink.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';
import { strictAct } from '../../act-fixture.ts';
import { composite } from '../../fixture.ts';

const act = strictAct();
const system = composite('reference+M-20');
const plan = { act, scenarios: MAIN_SCENARIOS, seed: 'shrinking' };
const failing = new Campaign(system, plan)
  .block(0, 3_000, false)
  .failing.filter((each) => each.property === 'I1')
  .slice(0, 4)
  .map((each) => ({ ...each, scenario: scenarioOf(plan, each.run) }));

describe('shrinking a tape', () => {
  it('starts from runs that violate the property', () => {
    expect(failing.length).toBeGreaterThan(0);
  });

  it.each(failing)(
    'keeps the same property violated and never gets longer (run $run)',
    ({ scenario, tape, property }) => {
      const before = runWithChoices(system, act, scenario, tape);
      const violation = before.violations.find((each) => each.property === property);
      if (violation === undefined) throw new Error('the recorded tape does not fail');
      const shrunk = shrink(system, { act, scenario, tape }, property, false);
      expect(shrunk?.violation.property).toBe(property);
      if (shrunk === undefined) return;
      expect(
        compareLengths(shrunk.length, lengthOf(traceUntilViolation(before, violation), act.children.length)),
      ).toBeLessThanOrEqual(0);
    },
  );

  it('gives a tape that fails again on its own, and the same one every time', () => {
    const first = failing[0];
    if (first === undefined) throw new Error('no failing run');
    const start = { act, scenario: first.scenario, tape: first.tape };
    const once = shrink(system, start, first.property, false);
    const twice = shrink(new CompositeSystem(system.draft), start, first.property, false);
    expect(once).toEqual(twice);
    if (once === undefined) throw new Error('nothing shrunk');
    const again = runWithChoices(system, once.run.act, once.run.scenario, once.run.tape);
    expect(again.violations).toContainEqual(once.violation);
  });

  it('drops to two children where two suffice, and never below', () => {
    const first = failing[0];
    if (first === undefined) throw new Error('no failing run');
    const shrunk = shrink(system, { act, scenario: first.scenario, tape: first.tape }, first.property, false);
    expect(shrunk?.run.act.children).toHaveLength(2);
  });

  it('gives up on a tape that does not violate the property', () => {
    const [scenario] = MAIN_SCENARIOS;
    if (scenario === undefined) throw new Error('no scenario');
    expect(shrink(system, { act, scenario, tape: {} }, 'I1', false)).toBeUndefined();
  });
});
