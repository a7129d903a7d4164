/**
 * Liveness is about cycles, so it needs the edges between the states, which the main search does not keep. This file builds
 * the full graph of a state space, breadth first and without symmetry. That takes much more memory for each state, so it
 * suits only a few children.
 */
import { IntLists } from '../../../properties/int-tables.ts';
import type { StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { type Successor, Successors } from '../successors/successors.ts';

export interface Edge {
  readonly to: number;
  readonly step: Successor;
}

/** A node is an index in the three lists. Node 0 is the initial state, and a lower node is never farther from it. */
export interface Graph {
  readonly space: StateSpace;
  readonly states: readonly StateVector[];
  readonly edges: readonly (readonly Edge[])[];
  /** The step by which each node was first reached. Node 0 has none. */
  readonly parents: readonly (Parent | undefined)[];
}

interface Parent {
  readonly from: number;
  readonly step: Successor;
}

const NODES_BETWEEN_REPORTS = 1024;

/**
 * Builds the graph of the states that are reachable from `start`, and yields the number of states so far. Returns undefined if the graph has
 * more than `mostStates`. A state for which `isBeyondSearch` is true gets a node without edges.
 */
export function* buildingGraph(
  space: StateSpace,
  mostStates: number,
  isBeyondSearch: (state: StateVector) => boolean = () => false,
  start: StateVector = space.initial,
): Generator<number, Graph | undefined, unknown> {
  const states: StateVector[] = [];
  const edges: Edge[][] = [];
  const parents: (Parent | undefined)[] = [];
  // `IntLists` numbers distinct lists of integers from 0. `add` appends an item, and `number` ends the list and returns its number.
  const nodes = new IntLists();
  const nodeOf = (state: StateVector, parent: Parent | undefined): number => {
    for (const id of state) nodes.add(id);
    const node = nodes.number();
    if (node === states.length) {
      states.push(state);
      parents.push(parent);
    }
    return node;
  };

  const successors = new Successors(space);
  nodeOf(start, undefined);
  for (let from = 0; from < states.length; from++) {
    if (states.length > mostStates) return undefined;
    const state = states[from] as StateVector;
    const steps = isBeyondSearch(state) ? [] : successors.of(state);
    edges.push(steps.map((step) => ({ to: nodeOf(step.next, { from, step }), step })));
    if ((from + 1) % NODES_BETWEEN_REPORTS === 0) yield states.length;
  }
  return { space, states, edges, parents };
}

export const edgesFrom = ({ edges }: Graph, node: number): readonly Edge[] => edges[node] as readonly Edge[];

/** Returns the steps of a shortest path from the initial state to a node. */
export function stepsTo({ parents }: Graph, node: number): readonly Successor[] {
  const steps: Successor[] = [];
  for (let parent = parents[node]; parent !== undefined; parent = parents[parent.from]) steps.unshift(parent.step);
  return steps;
}
