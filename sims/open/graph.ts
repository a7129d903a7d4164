/** The states and steps that a search has kept. */
import { componentsOf } from '../explorer/components.ts';
import type { Search } from './search.ts';
import type { Step } from './steps.ts';

interface Arrival {
  readonly from: number;
  readonly edge: number;
}

export class Graph {
  readonly search: Search;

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

  components(states: readonly number[], mayTake: (edge: number) => boolean): readonly (readonly number[])[] {
    const places = new Map(states.map((state, place) => [state, place]));
    const next = (place: number): number[] =>
      this.edges(states[place] as number).flatMap((edge) =>
        mayTake(edge) ? (places.get(this.target(edge)) ?? []) : [],
      );
    return componentsOf(states.length, next, () => true).map((each) => each.map((place) => states[place] as number));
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

  readonly isCalm = (edge: number): boolean => !this.step(edge).isFault;

  /** The firings of the timers that run in a state, whether or not they are possible. */
  timers(state: number): readonly Step[] {
    const { nodes, moves } = this.search.space;
    const vector = this.search.visited.state(state);
    return nodes.all.flatMap((_, party) =>
      nodes.at(party, vector[party] as number).timers.map((timer) => moves.steps.of('timer', timer, party)),
    );
  }

  /** The components among these states that only a fault or a cut step leaves. */
  deadEnds(states: readonly number[]): readonly (readonly number[])[] {
    return this.components(states, this.isCalm).filter((component) => {
      const inside = new Set([-1, ...component]);
      return component.every((state) =>
        this.edges(state).every((edge) => !this.isCalm(edge) || inside.has(this.target(edge))),
      );
    });
  }
}
