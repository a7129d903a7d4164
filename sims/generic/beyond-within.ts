/**
 * Reports invariants that are violated only in states outside `within`, the author's condition that bounds a search. The search does not expand such
 * a state, but a real step has reached it. Since `within` may be an assumption of the author, `verify` only warns of these violations.
 */

import { SystemRefused } from '../../model/system/model.ts';
import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import { scheduleOf } from '../../properties/sentences.ts';
import type { CachedClaim } from './conditions.ts';
import type { GenericSearch } from './search.ts';
import type { GenericStep } from './steps.ts';
import { Walk } from './walk.ts';

type Beyond = NonNullable<VerificationResult['beyondWithin']>[number];

/** Returns the schedule to `state` and one step on, to a state outside `within` that violates the claim. The list is empty if there is no such step. */
function runTo(search: GenericSearch, claim: CachedClaim, state: number): readonly Beyond[] {
  const { space } = search;
  const walk = new Walk(space);
  walk.follow(search, search.statesOnPathTo(state));
  space.successorCount = 0;
  space.expand(walk.state);
  const violates = (_: GenericStep, successor: number): boolean => space.violatedOutside(successor).includes(claim);
  const step = space.steps.slice(0, space.successorCount).find(violates);
  /** Symmetry is not tested outside the bounds, so the real state may lack the violating step that its sorted form has. */
  if (step === undefined) return [];
  try {
    walk.take(step);
  } catch (error) {
    /** Another property may throw outside the bounds. The step is already in the trace by then. */
    if (!(error instanceof SystemRefused)) throw error;
  }
  return [{ property: claim.id, schedule: scheduleOf(walk.traceTo(walk.trace.length - 1)).map(({ text }) => text) }];
}

/** Returns a shortest schedule for each property that is violated only outside `within`. */
export const runsBeyondWithin = (search: GenericSearch): readonly Beyond[] =>
  [...search.violatedBeyondWithin].flatMap(([claim, state]) =>
    search.found.has(claim.propertyIndex) ? [] : runTo(search, claim, state),
  );

export const beyondWithinWarning = ({ property }: Beyond): Remark =>
  remark(
    'violated-beyond-within',
    `${property} is violated in a state that \`within\` cuts: unless that bound is an assumption, widen it`,
    { subject: property, rules: [property] },
  );
