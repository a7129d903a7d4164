/**
 * Helps a user whose effects file describes several services, but nothing to check yet. Such a system is run only without faults. `result.ts` then shows its
 * *edges*, which are the pairs of caller and callee, and says what to write next. Both come from the ids of the fault points: in `pay/worker>database
 * sql(COMMIT)#1`, the scope is `pay`, the place is `worker>database sql(COMMIT)`, and the edge is `worker>database`.
 */
import type { FaultSearchResult } from '../../../properties/results/result.ts';
import { edgeAt, parsePoint, statementAt } from '../history/points.ts';
import type { RunSummary } from './run.ts';

type SeenEdge = NonNullable<FaultSearchResult['edges']>[number];

/** Returns the edges of each action, in the order of their first use. `schedules` counts the single faults that could be tried there. */
export function edgesIn({ points }: RunSummary): SeenEdge[] {
  const edges = new Map<string, SeenEdge>();
  for (const { id, faults } of points) {
    const { scope: action, place } = parsePoint(id);
    const edge = edgeAt(place);
    if (edge === undefined) continue;
    const [from = '', to = ''] = edge.split('>');
    const seen = edges.get(`${action} ${edge}`) ?? { action, from, to, messages: [], schedules: 0 };
    const message = statementAt(place)?.label ?? place.slice(edge.length + 1);
    const messages = [...new Set([...seen.messages, message])];
    edges.set(`${action} ${edge}`, { ...seen, messages, schedules: seen.schedules + faults.length });
  }
  return [...edges.values()];
}

export function adviceOnMissingChecks({ points }: RunSummary): string {
  /** Only a statement whose write outlasts a crash gets this fault. */
  const writes = points.filter(({ faults }) => faults.includes('error-before')).map(({ id }) => parsePoint(id).place);
  const stores = [...new Set(writes.flatMap((place) => (statementAt(place) && edgeAt(place)?.split('>')[1]) ?? []))];
  const advice =
    stores.length < 2
      ? 'Add "books" for what each action must make, or a "sum" under "always"'
      : `The actions wrote to ${stores.slice(0, -1).join(', ')} and ${stores.at(-1)}: add a "sum" under "always" with a term for each, or "books"`;
  return `nothing is checked yet, so no fault was tried. ${advice} (docs/extras/effects/services.md)`;
}
