/**
 * Finds the way through the states of an assembly on which the same is said as in a trace, in the same order. Steps on
 * which nothing is said may come anywhere.
 */
import type { Observation } from '../../../model/observation.ts';
import type { Successor, Successors } from '../successors/successors.ts';
import type { ExplorationContext } from './context.ts';

export interface FollowedStep {
  readonly step: Successor;
  /** The state from which it was taken. */
  readonly before: Int32Array;
  /** Index in the trace of the next observation at that moment. */
  readonly from: number;
}

/** `steps`: the way, or the longest part of it. `upTo`: index of the first observation that no way shows. */
export interface Followed {
  readonly steps: readonly FollowedStep[];
  readonly upTo: number;
}

/** A message that a party ignores, and a crash that it does not notice, are no steps of an exploration. */
const MAY_BE_IGNORED: ReadonlySet<Observation['type']> = new Set([
  'prepare.received',
  'decision.received',
  'timer.fired',
  'crashed',
  'restarted',
]);

interface Node {
  readonly state: Int32Array;
  readonly at: number;
  readonly by: { readonly node: Node; readonly step: Successor } | undefined;
}

/**
 * Undefined if more than `mostSteps` steps would have to be looked at. Ways on which little is ignored are tried first. Of two steps the one
 * that says something is taken first, so the others come as late as possible.
 */
export function matchTrace(
  scene: ExplorationContext,
  successors: Successors,
  trace: readonly Observation[],
  mostSteps: number,
): Followed | undefined {
  const { rows } = scene;
  const lines = trace.map(withoutPlace);
  const says = new Speech(scene);
  const seen = new Set<string>();
  const start: Node = { state: rows.initial, at: 0, by: undefined };
  let farthest = start;
  let left = mostSteps;
  let ignoring: readonly Node[] = [start];
  while (ignoring.length > 0) {
    const later: Node[] = [];
    const waiting = new Waiting(ignoring);
    for (let node = waiting.take(); node !== undefined; node = waiting.take()) {
      const { state, at } = node;
      const key = `${at} ${state.join()}`;
      if (seen.has(key)) continue;
      seen.add(key);
      if (at > farthest.at) farthest = node;
      if (at === trace.length) return { steps: wayTo(node), upTo: at };
      if (left <= 0) return undefined;
      const steps = successors.of(state);
      left -= steps.length;
      for (const step of steps) {
        const to = says.upTo(step, lines, at);
        if (to !== undefined) waiting.add({ state: step.next, at: to, by: { node, step } });
      }
      if (MAY_BE_IGNORED.has((trace[at] as Observation).type)) later.push({ ...node, at: at + 1 });
    }
    ignoring = later;
  }
  return { steps: wayTo(farthest), upTo: farthest.at };
}

/** Nodes by how much of the trace they show. Of those that show most, the first one comes first. */
class Waiting {
  private readonly queues: Node[][] = [];

  constructor(nodes: readonly Node[]) {
    for (const node of nodes) this.add(node);
  }

  add(node: Node): void {
    while (this.queues.length <= node.at) this.queues.push([]);
    (this.queues[node.at] as Node[]).push(node);
  }

  take(): Node | undefined {
    while (this.queues.length > 0) {
      const node = this.queues.at(-1)?.shift();
      if (node !== undefined) return node;
      this.queues.pop();
    }
    return undefined;
  }
}

/** What is said on steps, in the form in which traces are compared. */
class Speech {
  private readonly scene: ExplorationContext;
  private readonly known = new Map<string, string>();

  constructor(scene: ExplorationContext) {
    this.scene = scene;
  }

  /** Where the trace goes on after a step. The last step may say more than the trace. Undefined if it says something else. */
  upTo({ said }: Successor, lines: readonly string[], from: number): number | undefined {
    for (const [index, { letter, child, composite }] of said.entries()) {
      if (from + index === lines.length) return lines.length;
      if (this.line(letter, child, composite) !== lines[from + index]) return undefined;
    }
    return from + said.length;
  }

  private line(letter: number, child: number | null, composite: number): string | undefined {
    const key = `${letter} ${child} ${composite}`;
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const { rows, nameOf } = this.scene;
    const name = child === null ? undefined : nameOf(child);
    const observation = rows.assembly.observer?.observation(letter, 0, name, composite);
    if (observation === undefined) return undefined;
    const line = withoutPlace(observation);
    this.known.set(key, line);
    return line;
  }
}

/** One observation as a comparable line, without its place and time. A trace is about one composite. */
function withoutPlace({ seq: _seq, at: _at, cause: _cause, composite: _composite, ...rest }: Observation): string {
  return JSON.stringify(Object.entries(rest).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function wayTo(end: Node): readonly FollowedStep[] {
  const steps: FollowedStep[] = [];
  for (let { by } = end; by !== undefined; by = by.node.by)
    steps.unshift({ step: by.step, before: by.node.state, from: by.node.at });
  return steps;
}
