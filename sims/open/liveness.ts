/**
 * Looks in the graph of a search for a way on which something stays owed for ever. Faults are finitely many, so the way
 * ends in a cycle without any. It must be weakly fair: a step that stays possible all along the cycle is taken in it.
 */
import { componentsOf } from '../explorer/components.ts';
import type { Step } from './moves.ts';
import type { Search } from './search.ts';

/** Per state. */
export interface Obligation {
  readonly arises: (state: Int32Array) => boolean;
  readonly isMet: (state: Int32Array) => boolean;
}

export interface Lasso {
  /** From the first state to the one at which the cycle begins. */
  readonly stem: readonly number[];
  /** Empty if nothing more happens. */
  readonly cycle: readonly Step[];
}

export interface Owed {
  readonly hasArisen: boolean;
  readonly lasso: Lasso | undefined;
  /** Under symmetry a cycle may come back with the parties exchanged, so its fairness cannot be judged. */
  readonly hasCycles: boolean;
}

export function owedIn(search: Search, { arises, isMet }: Obligation): Owed {
  const graph = new Graph(search);
  const { expanded, visited, space } = search;
  const [isOpen, isDue] = [new Uint8Array(visited.size), new Uint8Array(visited.size)];
  const vector = new Int32Array(space.width);
  let hasArisen = false;
  for (let state = 0; state < expanded; state++) {
    visited.state(state, vector);
    isOpen[state] = Number(!isMet(vector));
    if (!arises(vector)) continue;
    hasArisen = true;
    isDue[state] = isOpen[state] as number;
  }
  /** Owed in a state: it is reached from one in which the obligation arose, without being met in between. */
  const owing = graph.reached(
    [...isDue.keys()].filter((state) => isDue[state] === 1),
    (edge) => isOpen[graph.target(edge)] === 1,
  );
  const next = (state: number): number[] => graph.calmEdges(state).map((edge) => graph.target(edge));
  const components = componentsOf(expanded, next, (state) => owing.has(state));
  const hasCycles = components.some(
    (states) => states.length > 1 || next(states[0] as number).includes(states[0] as number),
  );
  const fair = components.filter((states) => graph.isFair(states));
  if (fair.length === 0) return { hasArisen, hasCycles, lasso: undefined };
  const componentOf = new Map(fair.flatMap((states) => states.map((state) => [state, states] as const)));
  const entry = [...owing.keys()].find((state) => componentOf.has(state)) as number;
  const edges = graph.wayTo(entry, owing);
  const arisen = edges[0] === undefined ? entry : edges[0].from;
  const stem = [...search.chain(arisen), ...edges.map(({ edge }) => graph.target(edge))];
  return { hasArisen, hasCycles, lasso: { stem, cycle: graph.fairCycle(entry, new Set(componentOf.get(entry))) } };
}

interface Arrival {
  readonly from: number;
  readonly edge: number;
}

class Graph {
  private readonly search: Search;

  constructor(search: Search) {
    this.search = search;
  }

  target(edge: number): number {
    return this.search.targets[edge] as number;
  }

  step(edge: number): Step {
    return this.search.space.moves.steps.at(this.search.labels[edge] as number);
  }

  edges(state: number): number[] {
    const { firstEdge } = this.search;
    const edges: number[] = [];
    for (let edge = firstEdge[state] as number; edge < (firstEdge[state + 1] as number); edge++) edges.push(edge);
    return edges;
  }

  calmEdges(state: number): number[] {
    return this.edges(state).filter((edge) => !this.step(edge).isFault);
  }

  /** Breadth first, each state with the edge by which it was reached. */
  reached(from: readonly number[], mayTake: (edge: number) => boolean): ReadonlyMap<number, Arrival | undefined> {
    const reached = new Map<number, Arrival | undefined>(from.map((state) => [state, undefined]));
    for (const state of reached.keys())
      for (const edge of this.edges(state))
        if (!reached.has(this.target(edge)) && mayTake(edge)) reached.set(this.target(edge), { from: state, edge });
    return reached;
  }

  wayTo(state: number, reached: ReadonlyMap<number, Arrival | undefined>): readonly Arrival[] {
    const way: Arrival[] = [];
    for (let by = reached.get(state); by !== undefined; by = reached.get(by.from)) way.push(by);
    return way.reverse();
  }

  /** A step that is possible in every state of a component and taken in none rules out all its cycles. */
  isFair(states: readonly number[]): boolean {
    const inside = new Set(states);
    let neglected = this.calmEdges(states[0] as number).map((edge) => this.step(edge));
    for (const state of states) {
      const edges = this.calmEdges(state);
      neglected = neglected.filter((step) => {
        const edge = edges.find((each) => this.step(each) === step);
        return edge !== undefined && !inside.has(this.target(edge));
      });
    }
    return neglected.length === 0;
  }

  /** Each step that is possible at the entry is taken, or becomes impossible, before the cycle comes back. */
  fairCycle(entry: number, inside: ReadonlySet<number>): readonly Step[] {
    const stays = (edge: number): boolean => inside.has(this.target(edge)) && !this.step(edge).isFault;
    const cycle: number[] = [];
    const here = (): number => (cycle.length === 0 ? entry : this.target(cycle.at(-1) as number));
    const goTo = (isGoal: (state: number) => boolean): void => {
      const reached = this.reached([here()], stays);
      cycle.push(...this.wayTo([...reached.keys()].find(isGoal) as number, reached).map(({ edge }) => edge));
    };
    for (const step of this.calmEdges(entry).map((edge) => this.step(edge))) {
      const edgeAt = (state: number): number | undefined => this.edges(state).find((edge) => this.step(edge) === step);
      if (cycle.some((edge) => this.step(edge) === step || edgeAt(this.target(edge)) === undefined)) continue;
      goTo((state) => edgeAt(state) === undefined || stays(edgeAt(state) as number));
      const edge = edgeAt(here());
      if (edge !== undefined) cycle.push(edge);
    }
    goTo((state) => state === entry);
    return cycle.map((edge) => this.step(edge));
  }
}
