/**
 * Walks the state graph of a system as one party sees it: only its own transitions count, and any steps of the others may lie between them. Each path
 * is therefore the party's share of a schedule that the whole system allows. `suite.ts` builds the tests from these paths.
 */
import { NOT_OF_ROLE, type StateGraph, type Transition } from './state-graph.ts';

/** A sequence of transitions, stored as its last one and the path before it, so that paths share their beginnings. */
export interface PartyPath {
  readonly before: PartyPath | undefined;
  readonly transition: number;
  readonly length: number;
}

/** A path, and a state of the system that it can lead to. */
export interface PathEnd {
  readonly path: PartyPath;
  readonly state: number;
}

/** For each transition, the path ends after it, those with the shortest paths first. */
export type Successors = ReadonlyMap<number, readonly PathEnd[]>;

const NO_EDGES = new Int32Array(0);

export const extended = (path: PartyPath, transition: number): PartyPath => ({
  before: path,
  transition,
  length: path.length + 1,
});

export function transitionsIn(path: PartyPath): readonly number[] {
  const transitions: number[] = [];
  for (let each: PartyPath | undefined = path; each !== undefined; each = each.before)
    transitions.push(each.transition);
  return transitions.reverse();
}

export function beginsWith(path: PartyPath | undefined, beginning: PartyPath): boolean {
  if (path === undefined) return false;
  const transitions = transitionsIn(path);
  return transitionsIn(beginning).every((transition, place) => transitions[place] === transition);
}

export class PartyPaths {
  /** The party's index in its role, which is also the number of its start among the transitions. */
  readonly party: number;
  readonly start: PathEnd;
  private readonly graph: StateGraph;
  /** For each state, the number of the search that has seen it last. That saves clearing a visited set for each search. */
  private readonly seenBy: Int32Array;
  private searches = 0;

  constructor(graph: StateGraph, party: number) {
    this.graph = graph;
    this.party = party;
    this.start = { path: { before: undefined, transition: party, length: 1 }, state: 0 };
    this.seenBy = new Int32Array(graph.size);
  }

  /** Returns each transition of the party, with every state that it can lead to and a shortest path there. */
  all(): Successors {
    const all = new Map<number, PathEnd[]>([[this.party, [this.start]]]);
    const search = ++this.searches;
    for (let level: readonly PathEnd[] = [this.start]; level.length > 0;) {
      const next = this.successors(level, Number.POSITIVE_INFINITY, search);
      for (const [transition, pathEnds] of next) all.set(transition, (all.get(transition) ?? []).concat(pathEnds));
      level = [...next.values()].flat();
    }
    return all;
  }

  /** Returns the party's next transitions from these path ends. `maxStates` limits how many states the other parties' steps may visit from each. */
  after(pathEnds: readonly PathEnd[], maxStates = Number.POSITIVE_INFINITY): Successors {
    return this.successors(pathEnds, maxStates, ++this.searches);
  }

  /** Returns the path on which the party takes stimuli with these keys after its start, or undefined if no schedule has it. */
  following(keys: readonly string[]): PartyPath | undefined {
    let pathEnds: readonly PathEnd[] | undefined = [this.start];
    for (const key of keys) {
      const next: Successors = this.after(pathEnds);
      pathEnds = [...next].find(([transition]) => this.graph.transitions[transition]?.key === key)?.[1];
      if (pathEnds === undefined) return undefined;
    }
    return pathEnds[0]?.path;
  }

  private successors(pathEnds: readonly PathEnd[], maxStates: number, search: number): Successors {
    const { seenBy, party } = this;
    const { edges, transitions } = this.graph;
    const found = new Map<number, PathEnd[]>();
    for (const { path, state } of pathEnds) {
      if (seenBy[state] === search) continue;
      seenBy[state] = search;
      const waiting = [state];
      for (let index = 0; index < waiting.length; index++) {
        const own = edges[waiting[index] as number] ?? NO_EDGES;
        for (let edge = 0; edge < own.length; edge += 2) {
          const target = own[edge] as number;
          const label = own[edge + 1] as number;
          if (label !== NOT_OF_ROLE && (transitions[label] as Transition).party === party)
            add(found, path, label, target);
          else if (seenBy[target] !== search && waiting.length < maxStates) {
            seenBy[target] = search;
            waiting.push(target);
          }
        }
      }
    }
    return found;
  }
}

function add(found: Map<number, PathEnd[]>, before: PartyPath, transition: number, state: number): void {
  const pathEnds = found.get(transition) ?? [];
  const last = pathEnds.at(-1)?.path;
  pathEnds.push({ path: last?.before === before ? last : extended(before, transition), state });
  if (last === undefined) found.set(transition, pathEnds);
}
