/**
 * All states and steps of an assembly as a graph, with step names and observations. Slower and larger than the search,
 * which keeps neither; used for questions about cycles with few children. States are identified by name, children by
 * place.
 */
import { IntLists } from '../../../properties/int-tables.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { type Successor, Successors } from '../successors/successors.ts';

export interface Edge {
  readonly to: number;
  readonly step: Successor;
}

export interface Graph {
  readonly rows: StateSpace;
  readonly states: readonly Int32Array[];
  readonly edges: readonly (readonly Edge[])[];
  /** Per state: the state and edge from which it was first reached. Undefined for state 0. */
  readonly parents: readonly (readonly [state: number, edge: number] | undefined)[];
}

/** Undefined if there are more states. Yields the number of states so far. */
export function* buildingGraph(rows: StateSpace, mostStates: number): Generator<number, Graph | undefined, unknown> {
  const states: Int32Array[] = [];
  const numbers = new IntLists();
  const parents: (readonly [number, number] | undefined)[] = [];
  const numberOf = (state: Int32Array, from: readonly [number, number] | undefined): number => {
    for (const field of state) numbers.add(field);
    const number = numbers.number();
    if (number < states.length) return number;
    states.push(state);
    parents.push(from);
    return number;
  };
  numberOf(rows.initial, undefined);
  const edges: Edge[][] = [];
  const successors = new Successors(rows);
  for (let number = 0; number < states.length; number++) {
    if (states.length > mostStates) return undefined;
    const steps = successors.of(states[number] as Int32Array);
    edges.push(steps.map((step, index) => ({ to: numberOf(step.next, [number, index]), step })));
    if (number % 1024 === 1023) yield states.length;
  }
  return { rows, states, edges, parents };
}

/** The steps of a shortest path to a state. */
export function wayTo({ parents, edges }: Graph, state: number): readonly Successor[] {
  const steps: Successor[] = [];
  for (let at = parents[state]; at !== undefined; at = parents[at[0]]) {
    const edge = edges[at[0]]?.[at[1]];
    if (edge !== undefined) steps.unshift(edge.step);
  }
  return steps;
}
