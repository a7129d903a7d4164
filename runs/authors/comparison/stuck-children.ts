/** A run that breaks closure ends when nothing more happens. This says which children have not ended by then. */

import type { Observation } from '../../../model/observation.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';

export interface RunEnd {
  /** The state of each party, by the party's name. */
  readonly states: Readonly<Record<string, string>>;
  /** It is known that no child has a timer that is running. */
  readonly hasNoTimers: boolean;
}

/** A run is quiet once every timer has fired. */
export function endOfRun({ events, parties }: Timeline, trace: readonly Observation[]): RunEnd {
  const changes = events.flatMap(({ states = [] }) => states.map(([party, state]) => [parties[party]?.name, state]));
  const last = trace.at(-1);
  return { states: Object.fromEntries(changes), hasNoTimers: last?.type === 'run.ended' && last.quiet };
}

/** The children whose last reservation has been neither posted nor given up. */
function childrenWithReservations(trace: readonly Observation[]): readonly string[] {
  const reserved = new Set<string>();
  for (const { type, child } of trace) {
    if (child === undefined) continue;
    if (type === 'reserved') reserved.add(child);
    if (type === 'posted' || type === 'dropped') reserved.delete(child);
  }
  return [...reserved];
}

/** Undefined if the run names no child. */
export function stuckText(trace: readonly Observation[], { states, hasNoTimers }: RunEnd): string | undefined {
  const stateOf = (child: string): string => (states[child] === undefined ? '' : ` in the state ${states[child]}`);
  const stuck = childrenWithReservations(trace).map(
    (child) => `${child} is stuck${stateOf(child)} with its reservation`,
  );
  const children = [...new Set(trace.flatMap(({ child }) => child ?? []))].filter((child) => child in states);
  const sentences = stuck.length > 0 ? stuck : children.map((child) => `${child} ends${stateOf(child)}`);
  if (sentences.length === 0) return undefined;
  return `${sentences.join(', ')}${hasNoTimers ? ', and no timer is left' : ''}`;
}
