/**
 * `@xstate/test` makes a test model of each machine, whose paths take every reachable transition. Each path runs on a live XState
 * actor and on the table that the simulator uses, and the two must have the same states and outputs after every event.
 */
import { createTestModel } from '@xstate/test';
import { expect, test } from 'vitest';
import { type AnyMachineSnapshot, createActor } from 'xstate';
import { REFERENCE } from '../../model/composite/draft.ts';
import { MACHINE_BUILDERS } from '../../model/composite/machines.ts';
import { delegatorMachine } from '../../model/delegation/delegator-variants.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import { ANY_TASK } from '../../model/delegation/machines.ts';
import { stateKey } from '../../model/machine/chart-states.ts';
import { type EventObject, eventKey, type RoleMachine } from '../../model/machine/setup.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { OUTPUT_TYPES } from '../../model/outputs.ts';

const { rules } = REFERENCE;

/** The shortest path to each state, continued by each event that the state takes. */
function coveringPaths({ machine, alphabet }: RoleMachine): readonly (readonly EventObject[])[] {
  const enabledIn = (state: AnyMachineSnapshot) => alphabet.filter((event) => state.can(event));
  const model = createTestModel(machine, { serializeState: stateKey, serializeEvent: eventKey });
  return model.getShortestPaths({ events: enabledIn, allowDuplicatePaths: true }).flatMap(({ steps, state }) => {
    const [_init, ...events] = steps.map(({ event }) => event);
    return enabledIn(state).map((last) => [...events, last]);
  });
}

function compare(role: RoleMachine, table: MachineTable) {
  const outputs: object[] = [];
  const recording = OUTPUT_TYPES.map((type) => [
    type,
    (_: unknown, params: object) => outputs.push({ type, ...params }),
  ]);
  const machine = role.machine.provide({ actions: Object.fromEntries(recording) });
  const taken = new Set<number>();
  const different = new Set<string>();
  for (const path of coveringPaths(role)) {
    const actor = createActor(machine).start();
    let state: number = table.initial;
    for (const event of path) {
      actor.send(event);
      const row = table.row(state, table.event(event));
      state = table.next[row] as number;
      taken.add(row);
      const live = JSON.stringify([stateKey(actor.getSnapshot()), outputs.splice(0)]);
      if (live !== JSON.stringify([table.keys[state], table.outputs[row]])) different.add(table.rowName(row));
    }
  }
  return { taken: [...taken].sort((a, b) => a - b), different: [...different] };
}

test.each([
  ["the coordinator's head", MACHINE_BUILDERS.head(rules)],
  ["the coordinator's leg", MACHINE_BUILDERS.leg(rules)],
  ['the child', MACHINE_BUILDERS.child(rules)],
  ['the decision log', MACHINE_BUILDERS.log(rules)],
  ['the gate', delegatorMachine(GATE_FAMILY.reference.rules, ANY_TASK)],
])('%s does on a live actor what its table says, in every transition', (_, role) => {
  const table = new MachineTable(role);
  const everyTransition = table.toCompleteTable().rows.map(([row]) => row);
  expect(compare(role, table)).toEqual({ taken: everyTransition, different: [] });
});

test("the paths tell a mutant's table from the machine", () => {
  const mutant = new MachineTable(MACHINE_BUILDERS.child({ ...rules, decisionTrust: 'relay' }));
  expect(compare(MACHINE_BUILDERS.child(rules), mutant).different).toContainEqual(expect.stringContaining('DECISION'));
});
