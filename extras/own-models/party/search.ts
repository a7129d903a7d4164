/**
 * Builds the state graph from which the tests of a role are chosen. A system that is small enough is searched completely. Of a larger one, the graph
 * has the states near the start, and those that seeded runs reach.
 *
 * `OrderMatters` is thrown when a step or a condition depends on the order of Sets or keys, and `GrowsWithoutEnd` when a party's data keeps growing.
 * The capacity is the number of messages for which the network has room.
 */

import { handlingOf } from '../../../model/system/compiler/active-handlers.ts';
import { systemModel } from '../../../model/system/compiler/system-model.ts';
import type { RoleDefinition, SystemDefinition } from '../../../model/system/definition.ts';
import { defaultNetworkCapacity, GrowsWithoutEnd, OrderMatters, SystemRefused } from '../../../model/system/model.ts';
import { type Choices, SeededChoices } from '../../../sims/run/choices.ts';
import { StateGraph } from './state-graph.ts';

export interface SearchLimits {
  readonly maxStates: number;
  readonly seed: string;
}

export interface SearchedSystem {
  readonly graph: StateGraph;
  /** True if the graph has every reachable state. */
  readonly isExhaustive: boolean;
  /** How many seeded runs have added to a graph that is not exhaustive. */
  readonly seededRuns: number;
}

/** A role with more transitions is too large to cover in pairs. */
const MAX_TRANSITIONS = 20_000;
/** For a model that is too large: the transitions to collect near its start and in all, the most seeded runs, and the steps of each. */
const SAMPLE = { nearStart: 500, transitions: 1_500, runs: 200, steps: 200 };
/** The greatest `network.capacity` that a system may have. */
const MAX_CAPACITY = 64;

/** Ignores the order of Sets and keys, unless that order turns out to matter. Throws `SystemRefused` for a mistake in the model. */
export function searchSystem(definition: SystemDefinition, role: string, limits: SearchLimits): SearchedSystem {
  try {
    return searchWithEnoughCapacity(definition, role, limits);
  } catch (error) {
    if (!(error instanceof OrderMatters)) throw error;
    return searchWithEnoughCapacity({ ...definition, ordered: true }, role, limits);
  }
}

/** A capacity that the user has not chosen must not hide a step, so it is doubled as long as it does. */
function searchWithEnoughCapacity(definition: SystemDefinition, role: string, limits: SearchLimits): SearchedSystem {
  const { capacity: chosen, order = 'none' } = definition.network ?? {};
  for (let capacity = chosen ?? defaultNetworkCapacity(order); ; capacity *= 2) {
    const searched = searchGraphs(() => newGraph(definition, role, capacity), limits);
    const mayGrow = chosen === undefined && capacity < MAX_CAPACITY && searched.isExhaustive;
    if (!mayGrow || !searched.graph.isLimitedByCapacity) return searched;
  }
}

function searchGraphs(emptyGraph: () => StateGraph, limits: SearchLimits): SearchedSystem {
  const whole = emptyGraph();
  const ending = searchBreadthFirst(whole, limits.maxStates, MAX_TRANSITIONS);
  if (ending === 'complete') return { graph: whole, isExhaustive: true, seededRuns: 0 };
  const isUsable = ending === 'limit' && whole.transitions.length <= SAMPLE.nearStart;
  const graph = isUsable ? whole : emptyGraph();
  if (!isUsable) searchBreadthFirst(graph, limits.maxStates, SAMPLE.nearStart);
  let seededRuns = 0;
  for (; seededRuns < SAMPLE.runs && graph.transitions.length < SAMPLE.transitions; seededRuns++)
    addRun(graph, new SeededChoices(`${limits.seed}/run ${seededRuns}`));
  return { graph, isExhaustive: false, seededRuns };
}

/** The harness can kill a program only between two events, so the tested role has no crash inside a step. */
function newGraph(definition: SystemDefinition, role: string, capacity: number): StateGraph {
  const roles = { ...definition.roles, [role]: { ...definition.roles[role], atomic: true } };
  const model = systemModel({ ...definition, roles, observers: {} } as SystemDefinition, 'system', true);
  if (!model.ok) throw new SystemRefused(model.problems[0]?.reason ?? '');
  return new StateGraph(model.value, role, capacity, (name, value, eventType) =>
    handlingOf((roles[name] as RoleDefinition).machine, value, eventType),
  );
}

function searchBreadthFirst(
  graph: StateGraph,
  maxStates: number,
  maxTransitions: number,
): 'complete' | 'limit' | 'grows' {
  try {
    for (let state = 0; state < graph.size; state++) {
      if (graph.size > maxStates || graph.transitions.length > maxTransitions) return 'limit';
      graph.expand(state);
    }
    return 'complete';
  } catch (error) {
    if (error instanceof GrowsWithoutEnd) return 'grows';
    throw error;
  }
}

/** Expands the states along one random run. `edges` is a flat list of pairs, with the target state at each even index. */
function addRun(graph: StateGraph, choices: Choices): void {
  let state = 0;
  for (let step = 0; step < SAMPLE.steps; step++) {
    const edges = graph.expand(state);
    const successors = edges.filter((target, place) => place % 2 === 0 && target !== state);
    if (successors.length === 0) return;
    state = successors[choices.pick(0, successors.length)] as number;
  }
}
