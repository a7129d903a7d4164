/**
 * Looks in the graph of a search for a counterexample to a liveness property: a path on which an obligation stays due (*owed*) for ever. Only
 * finitely many faults happen, so the path ends in a cycle without faults, and that cycle must be fair (`fairness.ts`). `liveness-verdicts.ts` is the
 * main caller.
 */
import type { Components } from '../model-checker/liveness/components.ts';
import type { PausableWork } from '../model-checker/pace.ts';
import { FairGraph, type FairPart } from './fairness.ts';
import type { Reached } from './graph.ts';
import type { GenericSearch } from './search.ts';
import type { GenericStep } from './steps.ts';

/** Two tests of a state vector. For "a request leads to a response", the obligation `arises` with the request, and `isMet` with the response. */
export interface Obligation {
  readonly arises: (state: Int32Array) => boolean;
  readonly isMet: (state: Int32Array) => boolean;
}

export interface Lasso {
  /** The numbers of the states from the initial one to the one at which the cycle begins. */
  readonly stem: readonly number[];
  /** The steps that repeat for ever. The list is empty if nothing more happens. */
  readonly cycle: readonly GenericStep[];
}

export interface DueAnalysis {
  readonly hasArisen: boolean;
  /** The states in which the obligation is due, in breadth-first order from where it arises. */
  readonly dueStates: Int32Array;
  readonly lasso: Lasso | undefined;
  /** True if those states have a fault-free cycle. Under symmetry a cycle may come back with the parties exchanged, so its fairness cannot be decided. */
  readonly hasCycles: boolean;
}

export function* analyseObligation(search: GenericSearch, obligation: Obligation): PausableWork<DueAnalysis> {
  const graph = new FairGraph(search);
  const { hasArisen, owing } = yield* whereOwed(graph, obligation);
  const owers = owing.states;
  const components = yield* graph.components(owers, graph.isFaultFree);
  const hasLoop = (state: number): boolean =>
    graph.hasEdge(state, (edge) => graph.target(edge) === state && graph.isFaultFree(edge));
  const hasCycles = components.count < owers.length || (yield* graph.pace.some(owers, hasLoop));
  const nearest = yield* nearestFairPart(graph, owers, components);
  if (nearest === undefined) return { hasArisen, hasCycles, dueStates: owers, lasso: undefined };
  const { from: arisen, edges } = owing.pathTo(nearest.entry);
  const stem = [...search.statesOnPathTo(arisen), ...edges.map((edge) => graph.target(edge))];
  const cycle = yield* graph.fairCycle(nearest.entry, nearest.part);
  return { hasArisen, hasCycles, dueStates: owers, lasso: { stem, cycle } };
}

/** Finds the states in which the obligation is due: those reached from a state in which it arose, without meeting it in between. */
function* whereOwed(
  graph: FairGraph,
  { arises, isMet }: Obligation,
): PausableWork<{ hasArisen: boolean; owing: Reached }> {
  const { expanded, visited, space } = graph.search;
  const isOpen = new Uint8Array(visited.size);
  const due = new Int32Array(expanded);
  const vector = new Int32Array(space.width);
  let dueCount = 0;
  let hasArisen = false;
  for (let state = 0; state < expanded; state++) {
    if (graph.pace.isPauseDue()) yield;
    visited.state(state, vector);
    isOpen[state] = Number(!isMet(vector));
    if (!arises(vector)) continue;
    hasArisen = true;
    if (isOpen[state] === 1) due[dueCount++] = state;
  }
  const staysOpen = (edge: number): boolean => graph.target(edge) >= 0 && isOpen[graph.target(edge)] === 1;
  return { hasArisen, owing: yield* graph.reached(due.subarray(0, dueCount), staysOpen) };
}

/** Returns the first of `states` that lies on a fair cycle. Only the components of the states up to that one are examined. */
function* nearestFairPart(
  graph: FairGraph,
  states: Int32Array,
  components: Components,
): PausableWork<{ entry: number; part: FairPart } | undefined> {
  const componentOf = new Int32Array(graph.search.visited.size);
  for (let component = 0; component < components.count; component++) {
    for (const state of components.at(component)) componentOf[state] = component;
    if (graph.pace.isPauseDue()) yield;
  }
  const isExamined = new Uint8Array(components.count);
  const partsByRegion = new Map<number, FairPart>();
  for (const entry of states) {
    const component = componentOf[entry] as number;
    if (isExamined[component] === 0)
      for (const part of yield* graph.fairParts(components.at(component))) partsByRegion.set(part.region, part);
    isExamined[component] = 1;
    const part = partsByRegion.get(graph.regionOf(entry));
    if (part !== undefined) return { entry, part };
    if (graph.pace.isPauseDue()) yield;
  }
  return undefined;
}
