/**
 * Finds out from a search's graph whether its bounds (`within`, and the network's capacity) make a pass meaningless. That is so if a timer can never
 * fire or time cannot pass, if the goal of a `leadsTo` lies only beyond the bounds, or if a deadline could be missed beyond them.
 * `liveness-verdicts.ts` calls these checks, and a hit gives the verdict `not judged`. The model's option `timely` lets a timer fire only when
 * nothing else is about to happen. Its option `time` gives timers and messages real clocks.
 *
 * A step's `what` is the number of its timer or message, or for `late` the index of its claim. `graph.pace` loops over states, and yields whenever a
 * pause is due.
 */
import { SystemRefused } from '../../model/system/model.ts';
import type { PausableWork } from '../model-checker/pace.ts';
import { Graph } from './graph.ts';
import type { Obligation } from './liveness.ts';
import type { GenericSearch } from './search.ts';
import type { Space } from './space.ts';
import type { GenericStep } from './steps.ts';
import type { Clocks } from './time/clocks.ts';
import { possibleStepsAt } from './walk.ts';

/** The most states that are explored beyond the bounds: from one dead end, and in total. */
const BEYOND = { each: 5_000, all: 100_000 };

/** Returns why time cannot pass somewhere, or undefined. Time can stand still only in a component that nothing but a fault leaves. */
export function* whyTimeCannotPassIn(search: GenericSearch): PausableWork<string | undefined> {
  const graph = new Graph(search);
  const { space, stepOfEdge: labels, edges, expanded } = search;
  const everPossible = new Set<number>();
  yield* graph.pace.each(labels.subarray(0, edges), (label) => everPossible.add(label));
  const allStates = new Int32Array(expanded).map((_, state) => state);
  for (const states of yield* graph.components(allStates, graph.isFaultFree)) {
    if (!(yield* graph.isDeadEnd(states))) continue;
    const deadEnd = yield* deadEndOf(graph, states);
    const reason =
      space.clocks === undefined
        ? yield* starvedTimerIn(graph, deadEnd, everPossible)
        : yield* stoppedClockIn(graph, deadEnd, space.clocks);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** A component that only a fault leaves, with the fault-free steps that are `taken` in it, and those that a bound has `cut`. */
interface DeadEnd {
  readonly states: Int32Array;
  readonly firstStep: GenericStep | undefined;
  readonly taken: ReadonlySet<GenericStep>;
  readonly cut: ReadonlySet<GenericStep>;
}

function* deadEndOf(graph: Graph, states: Int32Array): PausableWork<DeadEnd> {
  const [taken, cut] = [new Set<GenericStep>(), new Set<GenericStep>()];
  let firstStep: GenericStep | undefined;
  yield* graph.pace.each(states, (state) => {
    for (const edge of graph.edges(state).filter(graph.isFaultFree)) {
      firstStep ??= graph.step(edge);
      (graph.target(edge) < 0 ? cut : taken).add(graph.step(edge));
    }
  });
  return { states, firstStep, taken, cut };
}

/** Explains a timer that `timely` holds back for ever. `everPossible` has the numbers of the steps that are possible anywhere in the graph. */
function* starvedTimerIn(
  graph: Graph,
  deadEnd: DeadEnd,
  everPossible: ReadonlySet<number>,
): PausableWork<string | undefined> {
  const { states, firstStep, taken, cut } = deadEnd;
  const mayTimerFire = [...taken, ...cut].some(({ kind }) => kind === 'timer');
  if (mayTimerFire || (yield* graph.pace.some(states, (state) => graph.timers(state).length === 0))) return undefined;
  const starved = graph.timers(states[0] as number).find(({ number }) => cut.size === 0 || !everPossible.has(number));
  if (starved === undefined) return undefined;
  return `\`timely\` holds back for ever that ${starved.name}, since "${firstStep?.name}" can always come first: make that a fault, or use \`time\``;
}

/** Under `time`, explains a due step that waits for room in the network, or a cycle that takes no time. */
function* stoppedClockIn(
  graph: Graph,
  { states, firstStep, taken, cut }: DeadEnd,
  clocks: Clocks,
): PausableWork<string | undefined> {
  const { space, visited } = graph.search;
  const isDue = (step: GenericStep): boolean => isOfTime(step) && cut.has(step) && !taken.has(step);
  for (const state of states) {
    const due = graph
      .edges(state)
      .map((edge) => graph.step(edge))
      .filter(isDue);
    const blocked = due.find((step) => space.effectsOf(visited.state(state), step).isBlocked);
    if (blocked !== undefined) return noRoomText(blocked);
    if (graph.pace.isPauseDue()) yield;
  }
  const isInstant = (state: number): boolean => clocks.isDueAtOnce(visited.state(state)[space.zoneIndex] as number);
  if (cut.size > 0 || !(yield* graph.pace.every(states, isInstant))) return undefined;
  return `time cannot go on, since "${firstStep?.name}" repeats for ever in no time: give it a delay`;
}

export const noRoomText = ({ name }: GenericStep): string =>
  `time cannot go on, since "${name}" is due and waits for room: raise \`network.capacity\`, or send less`;

/**
 * Says whether the bounds cut every path to the goal: from all states in which it is due (`owing`), or from a dead end that does not reach it beyond
 * them either.
 */
export function* boundsCutOffGoal(
  search: GenericSearch,
  owing: Int32Array,
  { isMet }: Obligation,
): PausableWork<boolean> {
  const graph = new Graph(search);
  const region = graph.newRegionOf(owing);
  const leaves = (edge: number): boolean => graph.target(edge) >= 0 && graph.regionOf(graph.target(edge)) !== region;
  if (owing.length > 0 && (yield* graph.pace.every(owing, (state) => !graph.hasEdge(state, leaves)))) return true;
  let budget = BEYOND.all;
  for (const states of yield* graph.components(owing, graph.isFaultFree)) {
    if (!(yield* graph.isDeadEnd(states))) continue;
    const cost = statesToGoal(search.space, search.visited.state(states[0] as number), isMet);
    if (cost === undefined) return true;
    budget -= cost;
    if (budget < 0) break;
  }
  return false;
}

/** Searches for the goal breadth first, without faults and bounds. Returns how many states that took, or undefined if the goal was not found. */
function statesToGoal(space: Space, from: Int32Array, isMet: Obligation['isMet']): number | undefined {
  const seen = new Map([[from.join(), from]]);
  space.ignoresBounds = true;
  try {
    for (const state of seen.values())
      for (const { step, next } of seen.size > BEYOND.each ? [] : possibleStepsAt(space, state)) {
        if (step.isFault) continue;
        if (isMet(next)) return seen.size;
        seen.set(next.join(), next);
      }
    return undefined;
  } catch (error) {
    /** A machine may throw beyond its bounds. That counts as if the goal had been found. */
    if (error instanceof SystemRefused) return seen.size;
    throw error;
  } finally {
    space.ignoresBounds = false;
  }
}

/** Time passes by these steps. A bound may leave out any other step, since no other has to happen at a certain time. */
const isOfTime = ({ kind }: GenericStep): boolean => kind === 'timer' || kind === 'deliver';

/**
 * Says whether a bound stops time while the deadline of this claim is open, and the deadline may be missed if time goes on. If the search beyond the
 * bounds does not end, the answer is yes.
 */
export function* hidesDeadline(search: GenericSearch, claim: number): PausableWork<boolean> {
  const graph = new Graph(search);
  const { space, visited, expanded } = search;
  const isOpen = (state: Int32Array): boolean => space.clocks?.isOpen(state[space.zoneIndex] as number, claim) === true;
  const beyond = new Map<string, Int32Array>();
  const follow = (from: Int32Array, mayTake: (step: GenericStep) => boolean): boolean => {
    const possible = possibleStepsAt(space, from);
    for (const { step, next } of possible) if (mayTake(step) && isOpen(next)) beyond.set(next.join(), next);
    return possible.some(({ step }) => step.kind === 'late' && step.what === claim);
  };
  space.ignoresBounds = true;
  try {
    for (let state = 0; state < expanded; state++) {
      const cut = graph.edges(state).flatMap((edge) => (graph.target(edge) < 0 ? graph.step(edge) : []));
      if (cut.some(isOfTime) && isOpen(visited.state(state)))
        follow(visited.state(state), (step) => isOfTime(step) && cut.includes(step));
      if (graph.pace.isPauseDue()) yield;
    }
    const budget = beyond.size + BEYOND.all;
    for (const state of beyond.values()) {
      if (beyond.size > budget || follow(state, isOfTime)) return true;
      if (graph.pace.isPauseDue()) yield;
    }
    return false;
  } catch (error) {
    if (error instanceof SystemRefused) return true;
    throw error;
  } finally {
    space.ignoresBounds = false;
  }
}
