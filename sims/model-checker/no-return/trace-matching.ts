/**
 * A simulated run gives only a trace. This file finds a path through the state space that makes the same observations in the
 * same order, so that the run can be examined state by state. Steps without observations may come anywhere on that path.
 *
 * A node of this search is a state together with the number of observations that are matched so far.
 */
import type { Observation } from '../../../model/observation.ts';
import { keyOfVector, type StateVector } from '../state/state-vector.ts';
import type { StepObservation, Successor, Successors } from '../successors/successors.ts';
import type { ExplorationContext } from './context.ts';

export interface MatchedStep {
  readonly step: Successor;
  /** The state in which the step is taken. */
  readonly before: StateVector;
  /** The index in the trace at which the step's observations begin. */
  readonly traceIndex: number;
}

export interface TraceMatch {
  /** The path that matches the longest beginning of the trace. */
  readonly steps: readonly MatchedStep[];
  /** The length of that beginning. It is the length of the trace if all of the trace is matched. */
  readonly matched: number;
}

/** A simulated run observes these even if the party ignores them. The model checker has no step then, so they may be skipped. */
const SKIPPABLE: ReadonlySet<Observation['type']> = new Set([
  'prepare.received',
  'decision.received',
  'timer.fired',
  'crashed',
  'restarted',
]);

interface Node {
  readonly state: StateVector;
  readonly matched: number;
  readonly reachedBy: { readonly parent: Node; readonly step: Successor } | undefined;
}

/**
 * Searches in rounds. Each round allows one more observation to be skipped, so a path that skips few is found first. Returns
 * undefined if the search would have to look at more than `stepBudget` steps.
 */
export function matchTrace(
  context: ExplorationContext,
  successors: Successors,
  trace: readonly Observation[],
  stepBudget: number,
): TraceMatch | undefined {
  const matchedAfter = matcherOf(context, trace);
  const start: Node = { state: context.space.initial, matched: 0, reachedBy: undefined };
  const seen = new Set<string>();
  let best = start;
  let stepsLeft = stepBudget;
  let round: readonly Node[] = [start];
  while (round.length > 0) {
    const nextRound: Node[] = [];
    const queue = new MostMatchedFirst(round);
    for (let node = queue.take(); node !== undefined; node = queue.take()) {
      const key = `${node.matched} ${keyOfVector(node.state)}`;
      if (seen.has(key)) continue;
      seen.add(key);
      if (node.matched > best.matched) best = node;
      const nextObservation = trace[node.matched];
      if (nextObservation === undefined) return matchOf(node);
      if (stepsLeft <= 0) return undefined;
      const steps = successors.of(node.state);
      stepsLeft -= steps.length;
      for (const step of steps) {
        const matched = matchedAfter(step, node.matched);
        if (matched !== undefined) queue.add({ state: step.next, matched, reachedBy: { parent: node, step } });
      }
      if (SKIPPABLE.has(nextObservation.type)) nextRound.push({ ...node, matched: node.matched + 1 });
    }
    round = nextRound;
  }
  return matchOf(best);
}

/**
 * Returns a function that says how much of the trace is matched after a step, or undefined if the step observes something
 * else. The last step may observe more than the trace has left.
 */
function matcherOf(
  { space, nameOf }: ExplorationContext,
  trace: readonly Observation[],
): (step: Successor, matchedBefore: number) => number | undefined {
  const expected = trace.map(contentOf);
  const knownContents = new Map<string, string | undefined>();
  const actualContent = ({ id, child, composite }: StepObservation) =>
    knownContents.getOrInsertComputed(`${id} ${child} ${composite}`, () => {
      const childName = child === null ? undefined : nameOf(child);
      const observation = space.assembly.observer?.observation(id, 0, childName, composite);
      return observation && contentOf(observation);
    });
  return ({ observations }, matchedBefore) => {
    const compared = observations.slice(0, expected.length - matchedBefore);
    const agrees = compared.every(
      (observation, index) => actualContent(observation) === expected[matchedBefore + index],
    );
    return agrees ? matchedBefore + compared.length : undefined;
  };
}

/** Returns an observation as a string without its position (`seq`), time (`at`), cause and composite. A trace has only one composite. */
function contentOf({ seq: _seq, at: _at, cause: _cause, composite: _composite, ...content }: Observation): string {
  return JSON.stringify(Object.entries(content).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function matchOf(last: Node): TraceMatch {
  const steps: MatchedStep[] = [];
  for (let by = last.reachedBy; by !== undefined; by = by.parent.reachedBy)
    steps.unshift({ step: by.step, before: by.parent.state, traceIndex: by.parent.matched });
  return { steps, matched: last.matched };
}

/** A priority queue that gives the oldest of the nodes that have matched most. So steps without observations come late. */
class MostMatchedFirst {
  private readonly queuesByMatched: Node[][] = [];

  constructor(nodes: readonly Node[]) {
    for (const node of nodes) this.add(node);
  }

  add(node: Node): void {
    while (this.queuesByMatched.length <= node.matched) this.queuesByMatched.push([]);
    (this.queuesByMatched[node.matched] as Node[]).push(node);
  }

  take(): Node | undefined {
    while (this.queuesByMatched.length > 0) {
      const node = this.queuesByMatched.at(-1)?.shift();
      if (node !== undefined) return node;
      this.queuesByMatched.pop();
    }
    return undefined;
  }
}
