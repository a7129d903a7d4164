/** The exported machines and their events work with the tools of `xstate/graph`. */
import { expect, test } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { createTestModel, getShortestPaths, toDirectedGraph } from 'xstate/graph';
import { lackingInternals } from '../../../model/machine/xstate-internals.ts';
import * as machines from '../../../model/plain/index.ts';

const input = { children: ['bank'] };

test.each<[string, AnyStateMachine, { type: string }[], string]>([
  ['coordinator', machines.coordinator, machines.coordinatorEvents(input), 'COMMITTED'],
  ['child', machines.child, machines.childEvents, 'EFFECTUATED'],
  ['log', machines.log, machines.logEvents, 'COMMIT'],
  ['gate', machines.gate, machines.gateEvents, 'written_off'],
])('the events of %s lead to its end', (_, machine, events, end) => {
  const values = getShortestPaths(machine, { events, input }).map(({ state }) => JSON.stringify(state.value));
  expect(values).toContainEqual(expect.stringContaining(end));
  expect(toDirectedGraph(machine).children.length).toBeGreaterThan(1);
});

test('a test model of the coordinator has paths', () => {
  const model = createTestModel(machines.coordinator, { events: machines.coordinatorEvents(input) as never, input });
  expect(model.getShortestPaths().length).toBeGreaterThan(1);
});

test('the locked XState has every private field that the engines read', () => {
  expect(lackingInternals()).toEqual([]);
});
