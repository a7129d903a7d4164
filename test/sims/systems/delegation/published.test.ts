/** The printed Python as a draft: each defect that the registry reports of it (section 7) shows as a violation. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { REFERENCE_SWITCHES } from '../../../../model/composite/switches.ts';
import { CompositeJudge } from '../../../../properties/judge.ts';
import { monitorSettingsFor, type PropertyId } from '../../../../properties/property.ts';
import { DELEGATION_PROPERTIES } from '../../../../properties/registry.ts';
import { SeededChoices } from '../../../../sims/run/choices.ts';
import { traceLines } from '../../../../sims/run/observations/trace-lines.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { DELEGATION_SCENARIOS, type DelegationScenario } from '../../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../../sims/systems/delegation/system.ts';
import { delegationDraft, PURCHASE, ran } from './fixture.ts';

const DEFECTS: readonly (readonly [defect: string, draft: string, taskClass: string, falls: PropertyId])[] = [
  ['the hold is freed on an early acknowledgement', 'gate-published+b_quiesces=true', 'procurement', 'GATE-LEAK'],
  ['an acknowledgement need not be signed', 'gate-published', 'procurement', 'GATE-BIND'],
  ['a declaration is not tied to its task', 'gate-published', 'procurement', 'GATE-MIX'],
  ['a completed task stays blocked', 'gate-published', 'procurement', 'GATE-CLOSE'],
  ['an unknown class is not gated', 'gate-published+b_quiesces=true', 'file_write', 'GATE-RELEASE'],
  ['no state is durable', 'gate-published', 'procurement', 'GATE-DURA'],
  ['a terminal status may be overwritten', 'gate-published', 'procurement', 'GATE-FINAL'],
];

describe('the printed Python', () => {
  it.each(DEFECTS)('%s', (_defect, draft, taskClass, falls) => {
    const { violated } = ran(delegationDraft(draft), { ...PURCHASE, taskClass }, 'as printed', 6_000, [falls]);
    expect([...violated.keys()]).toContain(falls);
  });
});

describe('runs of delegated tasks', () => {
  const system = new DelegationSystem(delegationDraft('gate-published'));
  const runs = Array.from({ length: 30 }, (_, run) => {
    const scenario = DELEGATION_SCENARIOS[run % DELEGATION_SCENARIOS.length] as DelegationScenario;
    const choices = new SeededChoices(`bytes/${run}`);
    const simulator = system.simulation(PURCHASE, scenario);
    simulator.run(choices);
    return {
      simulator,
      played: runWithChoices(system, PURCHASE, scenario, choices.toSequence(simulator.choicePoints)),
    };
  });

  it('have the same bytes everywhere', () => {
    const bytes = runs.flatMap(({ played }) => traceLines(system.draft, played.trace)).join('\n');
    expect(createHash('sha256').update(bytes).digest('hex')).toMatchInlineSnapshot(
      `"11b539c7f33cd8c6ef23ed888d7ef98bb044a4d0c7f35e54e6728c5d069416ee"`,
    );
  });

  it('are judged alike by tables and by the monitors themselves, task by task', () => {
    for (const { simulator, played } of runs) {
      const judges = new Map<string, CompositeJudge>();
      const at = new Map<PropertyId, number>();
      for (const observation of played.trace) {
        const { composite, seq } = observation;
        const judge =
          judges.get(composite) ?? new CompositeJudge(DELEGATION_PROPERTIES, monitorSettingsFor(REFERENCE_SWITCHES));
        judges.set(composite, judge);
        for (const id of judge.observe(observation)) if (!at.has(id)) at.set(id, seq);
      }
      expect(DELEGATION_PROPERTIES.map(({ id }) => at.get(id) ?? -1)).toEqual([...simulator.monitors.violatedAt]);
    }
  });
});
