/**
 * A state is *stuck* if no path without further faults leads from it to a closed state. No scheduling could then close the
 * composite, so this check needs no fairness. It searches backwards from the closed states, and whatever it misses is stuck.
 */
import type { Graph } from './graph.ts';

/** Returns the stuck node that is nearest to the initial state, if there is one. `isClosed` is indexed by node. */
export function nearestStuckNode({ edges }: Graph, isClosed: readonly boolean[]): number | undefined {
  const predecessors: number[][] = edges.map(() => []);
  for (const [from, outgoing] of edges.entries()) {
    for (const { to, step } of outgoing) if (!step.isFault) (predecessors[to] as number[]).push(from);
  }
  const canClose = [...isClosed];
  const toVisit = [...canClose.keys()].filter((node) => canClose[node]);
  for (let node = toVisit.pop(); node !== undefined; node = toVisit.pop()) {
    for (const predecessor of predecessors[node] as number[]) {
      if (canClose[predecessor]) continue;
      canClose[predecessor] = true;
      toVisit.push(predecessor);
    }
  }
  const stuck = canClose.indexOf(false);
  return stuck < 0 ? undefined : stuck;
}
