/**
 * Derives from an effects file which actions commit a reservation that the program has made for its client, and how long the program promises to
 * keep one. An action's `claims` give the state that each effect must have if the action succeeds: `held`, `stands` (applied) or `gone` (reverted).
 */
import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import { msOf } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';

/**
 * Returns the effects that this action applies after earlier actions have only held them. An action with `atMost: 0` must never succeed, and commits
 * none.
 */
export function effectsCommittedBy(action: Action, spec: Spec): readonly string[] {
  if (action.atMost === 0) return [];
  const earlier = actionsBefore(action, spec);
  const isOnlyHeld = (effect: string): boolean => {
    const states = earlier.flatMap(({ claims }) => claims.get(effect) ?? []);
    return states.length > 0 && states.every((state) => state === 'held');
  };
  return [...action.claims].flatMap(([effect, state]) => (state === 'stands' && isOnlyHeld(effect) ? effect : []));
}

/**
 * Returns the lifetime in ms, which is infinite unless a service has `expires.hold`. A commit may need the reservation of any service, so the
 * shortest counts.
 */
export const reservationLifetimeOf = ({ ownServices }: Spec): number =>
  Math.min(...ownServices.map(({ expires }) => (expires === undefined ? Infinity : msOf(expires.hold))));
