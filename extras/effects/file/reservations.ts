/** The reservations that a program makes for its clients: which requests commit one, and for how long the program promises to keep one. */
import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import { msOf } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';

/** The effects that this action makes, after an earlier action has held them. */
export function effectsCommittedBy(action: Action, spec: Spec): readonly string[] {
  if (action.atMost === 0) return [];
  const earlier = actionsBefore(action, spec);
  const isOnlyHeld = (effect: string): boolean => {
    const states = earlier.flatMap(({ claims }) => claims.get(effect) ?? []);
    return states.length > 0 && states.every((state) => state === 'held');
  };
  return [...action.claims].flatMap(([effect, state]) => (state === 'stands' && isOnlyHeld(effect) ? effect : []));
}

/** In ms, and infinite unless a service has `expires.hold`. A commit may need the reservation of any service, so the shortest counts. */
export const reservationLifetimeOf = ({ ownServices }: Spec): number =>
  Math.min(...ownServices.map(({ expires }) => (expires === undefined ? Infinity : msOf(expires.hold))));
