/**
 * Offers graph algorithms on the states and edges of a search that has run with `keepsEdges`. The checks of liveness and fairness use them. A state
 * and an edge are numbers of that search. The graph may have millions of states, so whatever is as large is a typed array, and long loops yield
 * whenever `pace` says that a pause is due.
 */
import { type Components, componentsIn, type Digraph, NO_NODE } from '../model-checker/liveness/components.ts';
import { type PausableWork, PauseCounter } from '../model-checker/pace.ts';
import type { GenericSearch } from './search.ts';
import type { GenericStep } from './steps.ts';

export type EdgeTest = (edge: number) => boolean;

/** What a breadth-first search of the graph has reached. */
export interface Reached {
  /** The states in the order in which they were reached. */
  readonly states: Int32Array;
  /** Returns the edges of a shortest path to a reached state, and the start state of that path. */
  pathTo(state: number): { readonly from: number; readonly edges: readonly number[] };
}

/** How a state was reached: not at all, as a start state, or by an edge, which is stored as `BY_EDGE` plus the edge's number. */
const [NOT_REACHED, AS_FIRST, BY_EDGE] = [0, 1, 2];

export class Graph {
  readonly search: GenericSearch;
  readonly pace = new PauseCounter();
  /** For each state, the last region that `newRegionOf` has put it into, or 0. A region is a set of states with a fast test of membership. */
  private readonly regions: Int32Array;
  private regionCount = 0;
  /** Scratch space of `components`: each state's index among the given states, counted from 1. It is all 0 between calls. */
  private readonly places: Int32Array;

  constructor(search: GenericSearch) {
    this.search = search;
    this.regions = new Int32Array(search.visited.size);
    this.places = new Int32Array(search.visited.size);
  }

  /** Returns the state that an edge leads to, or -1 if a bound has cut its step. */
  target(edge: number): number {
    return this.search.targets[edge] as number;
  }

  step(edge: number): GenericStep {
    return this.search.space.moves.steps.at(this.search.stepOfEdge[edge] as number);
  }

  edges(state: number): number[] {
    const { firstEdge } = this.search;
    const edges: number[] = [];
    for (let edge = firstEdge[state] as number; edge < (firstEdge[state + 1] as number); edge++) edges.push(edge);
    return edges;
  }

  hasEdge(state: number, test: EdgeTest): boolean {
    const { firstEdge } = this.search;
    for (let edge = firstEdge[state] as number; edge < (firstEdge[state + 1] as number); edge++)
      if (test(edge)) return true;
    return false;
  }

  readonly isFaultFree: EdgeTest = (edge) => !this.step(edge).isFault;

  /** Puts these states into a new region, and returns its number. A state is in one region at most. */
  newRegionOf(states: Int32Array): number {
    this.regionCount++;
    for (const state of states) this.regions[state] = this.regionCount;
    return this.regionCount;
  }

  /** Returns 0 for a state in no region, and for the target of a step that is cut. */
  regionOf(state: number): number {
    return state < 0 ? 0 : (this.regions[state] as number);
  }

  /** Returns the strongly connected components among these states, over the edges that `mayTake` accepts. */
  *components(states: Int32Array, mayTake: EdgeTest): PausableWork<Components> {
    const { places } = this;
    const { firstEdge, targets } = this.search;
    for (let place = 0; place < states.length; place++) places[states[place] as number] = place + 1;
    const among: Digraph = {
      size: states.length,
      degree: (place) => {
        const state = states[place] as number;
        return (firstEdge[state + 1] as number) - (firstEdge[state] as number);
      },
      successor: (place, offset) => {
        const edge = (firstEdge[states[place] as number] as number) + offset;
        const target = targets[edge] as number;
        const isAmongStates = target >= 0 && places[target] !== 0;
        return isAmongStates && mayTake(edge) ? (places[target] as number) - 1 : NO_NODE;
      },
    };
    const components = yield* componentsIn(among, this.pace);
    const { members } = components;
    for (let index = 0; index < members.length; index++) {
      const state = states[members[index] as number] as number;
      members[index] = state;
      places[state] = 0;
    }
    return components;
  }

  /** Searches breadth first from the given states. `mayTake` must refuse the edges that are cut. */
  *reached(from: Int32Array, mayTake: EdgeTest): PausableWork<Reached> {
    const { firstEdge, targets, visited } = this.search;
    const arrivals = new Uint32Array(visited.size);
    const queue = new Int32Array(visited.size);
    queue.set(from);
    for (const state of from) arrivals[state] = AS_FIRST;
    let count = from.length;
    for (let index = 0; index < count; index++) {
      const state = queue[index] as number;
      for (let edge = firstEdge[state] as number; edge < (firstEdge[state + 1] as number); edge++) {
        const target = targets[edge] as number;
        if (!mayTake(edge) || arrivals[target] !== NOT_REACHED) continue;
        arrivals[target] = BY_EDGE + edge;
        queue[count++] = target;
      }
      if (this.pace.isPauseDue()) yield;
    }
    const wayTo: Reached['pathTo'] = (goal) => {
      const edges: number[] = [];
      let state = goal;
      while ((arrivals[state] as number) >= BY_EDGE) {
        const edge = (arrivals[state] as number) - BY_EDGE;
        edges.push(edge);
        state = this.source(edge);
      }
      return { from: state, edges: edges.reverse() };
    };
    return { states: queue.subarray(0, count), pathTo: wayTo };
  }

  /** Returns the step that fires each timer which runs in a state, whether or not that step is possible there. */
  timers(state: number): readonly GenericStep[] {
    const { nodes, moves } = this.search.space;
    const vector = this.search.visited.state(state);
    return nodes.all.flatMap((_, party) =>
      nodes.at(party, vector[party] as number).timers.map((timer) => moves.steps.of('timer', timer, party)),
    );
  }

  /** Says whether only faults and cut steps leave this component. It puts the component into a new region. */
  *isDeadEnd(component: Int32Array): PausableWork<boolean> {
    const region = this.newRegionOf(component);
    const leaves: EdgeTest = (edge) =>
      this.target(edge) >= 0 && this.regionOf(this.target(edge)) !== region && this.isFaultFree(edge);
    if (this.pace.isPauseDue()) yield;
    return yield* this.pace.every(component, (state) => !this.hasEdge(state, leaves));
  }

  /** Finds the state that an edge leaves by binary search, since the edges are stored in the order of their sources. */
  private source(edge: number): number {
    const { firstEdge, expanded } = this.search;
    let [low, high] = [0, expanded];
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((firstEdge[middle] as number) <= edge) low = middle;
      else high = middle;
    }
    return low;
  }
}
