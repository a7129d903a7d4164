/**
 * Looks in the graph of a search for a way on which something stays owed for ever. Faults are finitely many, so the way
 * ends in a cycle without any. It must be weakly fair: a step that stays possible all along the cycle is taken in it.
 *
 * Where a lost message is one that just never arrives, only the messages that a cycle sends arrive in it, and are owed.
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
  const isCalm = (edge: number): boolean => !graph.step(edge).isFault;
  const components = graph.components([...owing.keys()], isCalm);
  const hasCycles = components.some(
    ([first = 0, second]) =>
      second !== undefined || graph.edges(first).some((edge) => isCalm(edge) && graph.target(edge) === first),
  );
  const fair = components.flatMap((states) => graph.fairParts(states, isCalm));
  if (fair.length === 0) return { hasArisen, hasCycles, lasso: undefined };
  const partOf = new Map(fair.flatMap((part) => [...part.states].map((state) => [state, part] as const)));
  const entry = [...owing.keys()].find((state) => partOf.has(state)) as number;
  const edges = graph.wayTo(entry, owing);
  const arisen = edges[0] === undefined ? entry : edges[0].from;
  const stem = [...search.chain(arisen), ...edges.map(({ edge }) => graph.target(edge))];
  return { hasArisen, hasCycles, lasso: { stem, cycle: graph.fairCycle(entry, partOf.get(entry) as FairPart) } };
}

interface Arrival {
  readonly from: number;
  readonly edge: number;
}

/** States that are strongly connected by the edges that `stays` takes, and the steps that must not be neglected there. */
interface FairPart {
  readonly states: ReadonlySet<number>;
  readonly stays: (edge: number) => boolean;
  readonly isOwed: (step: Step) => boolean;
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

  /**
   * A step that is possible in every state of a component, and taken in none, rules out all its cycles. If it is the
   * delivery of a message that may be lost, it rules out only those that send the message.
   */
  fairParts(component: readonly number[], mayTake: (edge: number) => boolean): readonly FairPart[] {
    const { space, visited } = this.search;
    const states = new Set(component);
    const stays = (edge: number): boolean => states.has(this.target(edge)) && mayTake(edge);
    const isLossy = (step: Step): boolean => space.impliesLoss && step.kind === 'deliver';
    let neglected = this.edges(component[0] as number).flatMap((edge) =>
      this.step(edge).isFault ? [] : this.step(edge),
    );
    for (const state of component) {
      const waiting = this.edges(state).flatMap((edge) => (stays(edge) ? [] : this.step(edge)));
      neglected = neglected.filter((step) => waiting.includes(step));
    }
    if (!neglected.every(isLossy)) return [];
    if (!space.impliesLoss) return [{ states, stays, isOwed: (step) => !step.isFault }];
    const sends = new Map<number, readonly number[]>();
    for (const state of component)
      for (const edge of this.edges(state).filter(stays))
        sends.set(edge, space.sentBy(visited.state(state), this.step(edge)));
    const sent = new Set([...sends.values()].flat());
    const isOwed = (step: Step): boolean => !step.isFault && (!isLossy(step) || sent.has(step.what));
    const isKept = (edge: number): boolean =>
      sends.has(edge) && isOwed(this.step(edge)) && !neglected.some(({ what }) => sends.get(edge)?.includes(what));
    if ([...sends.keys()].every(isKept)) return [{ states, stays, isOwed }];
    return this.components(component, isKept).flatMap((part) => this.fairParts(part, isKept));
  }

  /** Each owed step that is possible at the entry is taken, or becomes impossible, before the cycle comes back. */
  fairCycle(entry: number, { stays, isOwed }: FairPart): readonly Step[] {
    const cycle: number[] = [];
    const here = (): number => (cycle.length === 0 ? entry : this.target(cycle.at(-1) as number));
    const goTo = (isGoal: (state: number) => boolean): void => {
      const reached = this.reached([here()], stays);
      cycle.push(...this.wayTo([...reached.keys()].find(isGoal) as number, reached).map(({ edge }) => edge));
    };
    for (const step of this.edges(entry)
      .map((edge) => this.step(edge))
      .filter(isOwed)) {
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
