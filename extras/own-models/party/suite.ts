/**
 * Chooses the tests of a role from the state graph. A *goal* is a sequence that some test must contain: each transition of each party, each two
 * successive ones, and each two with a restart between them, since what a crash has lost shows only at the next event. Seeded longer paths follow. A
 * seed gives the same tests only while the order of the draws stays the same.
 *
 * A `PathEnd` is a path with a state of the system that it can lead to. A path is stored as its last `transition` and the path `before` it.
 */
import { type Choices, SeededChoices } from '../../../sims/run/choices.ts';
import { extended, type PartyPath, PartyPaths, type PathEnd, type Successors, transitionsIn } from './paths.ts';
import type { StateGraph, Transition } from './state-graph.ts';

/** How many of something have been run, and how many there are. */
export type Share = readonly [covered: number, total: number];

export interface Coverage {
  readonly states: Share;
  readonly transitions: Share;
  readonly pairs: Share;
}

/** Starting a process costs as much as hundreds of events. So a test goes on after its goal, until `afterGoal` steps in a row have covered nothing new. */
const STEPS = { afterGoal: 8, seeded: 100, atMost: 400 };
/** A test's next transitions are sought in at most this many states. */
const NEARBY_STATES = 300;
/** A model allows few crashes, so a test must not use them up at its beginning. */
const RESTART_ONE_IN = 6;

export class Suite {
  readonly graph: StateGraph;
  /** Paths of all parties that together contain every goal. */
  readonly covering: readonly PartyPath[];
  private readonly parties: readonly PartyPaths[];
  /** The goals, each with a shortest path that ends in it. A key is the numbers of the goal's transitions, joined by spaces. */
  private readonly goals = new Map<string, PathEnd>();
  private readonly nearby: readonly Map<number, readonly (readonly [transition: number, state: number])[]>[];
  private readonly seed: string;

  constructor(graph: StateGraph, partyCount: number, seed: string) {
    this.graph = graph;
    this.seed = seed;
    this.parties = Array.from({ length: partyCount }, (_, party) => new PartyPaths(graph, party));
    this.nearby = this.parties.map(() => new Map());
    for (const paths of this.parties) this.addGoals(paths);
    this.covering = this.coveringPaths();
  }

  transition(number: number): Transition {
    return this.graph.transitions[number] as Transition;
  }

  /** Returns seeded random paths, for each party in turn. */
  seeded(count: number): readonly PartyPath[] {
    return Array.from({ length: count }, (_, run) => {
      const choices = new SeededChoices(`${this.seed}/path ${run}`);
      /** Some paths repeat their last event again and again, which uniform choices hardly ever do. */
      const repeatsIn8 = [0, 4, 7][choices.pick(0, 3)] as number;
      let pathEnd = (this.parties[run % this.parties.length] as PartyPaths).start;
      for (let step = 0; step < STEPS.seeded; step++) {
        const options = this.optionsAt(pathEnd, choices);
        const lastKey = this.transition(pathEnd.path.transition).key;
        const again = options.find(({ path }) => this.transition(path.transition).key === lastKey);
        const next = again !== undefined && choices.pick(0, 8) < repeatsIn8 ? again : this.oneOf(options, choices);
        if (next === undefined) break;
        pathEnd = next;
      }
      return pathEnd.path;
    });
  }

  /** Returns the shortest path to each goal, the shortest first. */
  shortest(): readonly PartyPath[] {
    return [...this.goals.values()].map(({ path }) => path).sort((a, b) => a.length - b.length);
  }

  /** Equal paths have equal keys. */
  keyOf(path: PartyPath): string {
    return transitionsIn(path).join();
  }

  /** Returns the path with `count` stimuli removed at index `from`, if a schedule of the system allows that. */
  without(path: PartyPath, from: number, count: number): PartyPath | undefined {
    const keys = transitionsIn(path).map((each) => this.transition(each).key);
    const { party } = this.transition(path.transition);
    return this.parties[party]?.following(keys.toSpliced(from, count).slice(1));
  }

  /** Returns what these paths cover. States count for each party, and the pairs include those with a restart between them. */
  coverageOf(paths: readonly PartyPath[]): Coverage {
    const covered = new Set<string>();
    for (const path of paths) this.mark(path, covered);
    const [goals, reached] = [[...this.goals.keys()], [...covered].filter((key) => this.goals.has(key))];
    const singles = (keys: readonly string[]): readonly string[] => keys.filter((key) => !key.includes(' '));
    const statesAfter = (keys: readonly string[]): number =>
      new Set(singles(keys).map((key) => `${this.transition(Number(key)).party} ${this.transition(Number(key)).to}`))
        .size;
    return {
      states: [statesAfter(reached), statesAfter(goals)],
      transitions: [singles(reached).length, singles(goals).length],
      pairs: [reached.length - singles(reached).length, goals.length - singles(goals).length],
    };
  }

  private isRestart(transition: number): boolean {
    return this.transition(transition).stimulus.kind === 'restart';
  }

  private addGoals(paths: PartyPaths): void {
    const add = (prefix: string, successors: Successors): void => {
      for (const [transition, [nearest]] of successors) this.goals.set(`${prefix}${transition}`, nearest as PathEnd);
    };
    const firsts = paths.all();
    add('', firsts);
    for (const [first, pathEnds] of firsts) {
      const seconds = paths.after(pathEnds);
      add(`${first} `, seconds);
      for (const [second, afterRestart] of seconds)
        if (this.isRestart(second)) add(`${first} ${second} `, paths.after(afterRestart));
    }
  }

  /** Returns the keys of the goals that a path ends in. */
  private endingsOf({ transition: last, before }: PartyPath): readonly string[] {
    if (before === undefined) return [`${last}`];
    const pair = `${before.transition} ${last}`;
    const isAcrossRestart = before.before !== undefined && this.isRestart(before.transition);
    return [`${last}`, pair, ...(isAcrossRestart ? [`${before.before?.transition} ${pair}`] : [])];
  }

  private mark(path: PartyPath, covered: Set<string>): void {
    for (let each: PartyPath | undefined = path; each !== undefined; each = each.before)
      for (const key of this.endingsOf(each)) covered.add(key);
  }

  /** Gives the farthest uncovered goal a test, which then goes on to other goals while it finds some, and repeats that until all are covered. */
  private coveringPaths(): readonly PartyPath[] {
    const choices = new SeededChoices(`${this.seed}/cover`);
    const covered = new Set<string>();
    const isNew = ({ path }: PathEnd): boolean => this.endingsOf(path).some((key) => !covered.has(key));
    const paths: PartyPath[] = [];
    for (const [key, goal] of [...this.goals].sort(([, a], [, b]) => b.path.length - a.path.length)) {
      if (covered.has(key)) continue;
      let pathEnd = goal;
      this.mark(pathEnd.path, covered);
      for (let idle = 0, steps = 0; idle < STEPS.afterGoal && steps < STEPS.atMost; steps++) {
        const options = this.optionsAt(pathEnd, choices);
        const fresh = options.filter(isNew);
        /** A transition that stays in its state loses no chance to cover another one. */
        const staying = fresh.filter(({ state }) => state === pathEnd.state);
        const next = this.oneOf([staying, fresh].find((each) => each.length > 0) ?? options, choices);
        if (next === undefined) break;
        idle = fresh.length > 0 ? 0 : idle + 1;
        pathEnd = next;
        for (const ending of this.endingsOf(pathEnd.path)) covered.add(ending);
      }
      paths.push(pathEnd.path);
    }
    return paths.reverse();
  }

  private optionsAt({ path, state }: PathEnd, choices: Choices): readonly PathEnd[] {
    const { party } = this.transition(path.transition);
    let steps = this.nearby[party]?.get(state);
    if (steps === undefined) {
      const successors = this.parties[party]?.after([{ path, state }], NEARBY_STATES) ?? [];
      steps = [...successors].map(([transition, [nearest]]) => [transition, (nearest as PathEnd).state] as const);
      this.nearby[party]?.set(state, steps);
    }
    const withoutRestart = steps.filter(([transition]) => !this.isRestart(transition));
    const offered = withoutRestart.length === 0 || choices.pick(0, RESTART_ONE_IN) === 0 ? steps : withoutRestart;
    return offered.map(([transition, next]) => ({ path: extended(path, transition), state: next }));
  }

  private oneOf(pathEnds: readonly PathEnd[], choices: Choices): PathEnd | undefined {
    return pathEnds.length === 0 ? undefined : pathEnds[choices.pick(0, pathEnds.length)];
  }
}
