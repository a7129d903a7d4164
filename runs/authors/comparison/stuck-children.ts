/**
 * Explains a run that violates closure: it names the children that have not ended when nothing more happens. `side-by-side.ts` appends the sentence to the
 * last step, as in "child 1 is stuck in the state HOLD with its reservation, and no timer is left".
 */

import type { Observation } from '../../../model/observation.ts';
import {
  type ChildFacts,
  childFactsAfter,
  INITIAL_CHILD_FACTS,
  isPromiseStillOpen,
} from '../../../properties/composite/promise.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';

export interface RunEnd {
  /** The state of each party, by the party's name. */
  readonly states: Readonly<Record<string, string>>;
  /** It is known that no child has a timer that is running. */
  readonly hasNoTimers: boolean;
}

/** Reads the final states from a timeline. The observation `run.ended` is `quiet` if every timer has fired. */
export function endOfRun({ events, parties }: Timeline, trace: readonly Observation[]): RunEnd {
  const changes = events.flatMap(({ states = [] }) => states.map(([party, state]) => [parties[party]?.name, state]));
  const last = trace.at(-1);
  return { states: Object.fromEntries(changes), hasNoTimers: last?.type === 'run.ended' && last.quiet };
}

/** Returns the children whose promise is still open. A reservation without a promise is left out, since no observation shows its end. */
function childrenWithOpenPromises(trace: readonly Observation[]): readonly string[] {
  const facts = new Map<string, ChildFacts>();
  for (const observation of trace) {
    const { child } = observation;
    if (child !== undefined)
      facts.set(child, childFactsAfter(facts.get(child) ?? INITIAL_CHILD_FACTS, observation, 'model'));
  }
  return [...facts].flatMap(([child, own]) => (isPromiseStillOpen(own) ? [child] : []));
}

/** Undefined if the run names no child. */
export function stuckChildrenText(trace: readonly Observation[], { states, hasNoTimers }: RunEnd): string | undefined {
  const stateOf = (child: string): string => (states[child] === undefined ? '' : ` in the state ${states[child]}`);
  const stuck = childrenWithOpenPromises(trace).map(
    (child) => `${child} is stuck${stateOf(child)} with its reservation`,
  );
  const children = [...new Set(trace.flatMap(({ child }) => child ?? []))].filter((child) => child in states);
  const sentences = stuck.length > 0 ? stuck : children.map((child) => `${child} ends${stateOf(child)}`);
  if (sentences.length === 0) return undefined;
  return `${sentences.join(', ')}${hasNoTimers ? ', and no timer is left' : ''}`;
}
