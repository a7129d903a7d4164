/**
 * Turns what a search has found into a schedule. A search keeps only states, so a `Walk` takes the real steps again and collects their trace. The
 * result is a summary for the report, and a `SavedPath`, which is the failure file that `finality replay` reads.
 *
 * A monitor's `sets.violated` is a bit mask of property indexes. `registrySteps` gives the steps of a trace that count towards a schedule's length.
 */

import type { Property } from '../../properties/property.ts';
import { hasProperty } from '../../properties/property-set.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { FailureSummary } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import { describePath, type FoundTrace } from '../model-checker/counterexamples/failure.ts';
import { traceToViolation } from '../model-checker/counterexamples/path.ts';
import { failureId, SAVED_PATH_FORMAT, type SavedPath } from '../model-checker/explorer/saved-path.ts';
import { runToCompletion } from '../model-checker/slices.ts';
import { analyseObligation, type Lasso, type Obligation } from './liveness.ts';
import type { GenericSearch, ViolationInSearch } from './search.ts';
import type { Space } from './space.ts';
import type { GenericSystem } from './system.ts';
import type { Walk } from './walk.ts';

export interface GenericCounterexample {
  readonly summary: FailureSummary;
  readonly trace: FoundTrace;
  readonly saved: SavedPath;
}

/**
 * Returns when a liveness property becomes due, and when it is met. A monitor's property is always due, and is met wherever the monitor would accept
 * the run's end.
 */
export function obligationOf(space: Space, propertyIndex: number): Obligation {
  const claim = space.conditions.claims.find((each) => each.propertyIndex === propertyIndex);
  if (claim !== undefined)
    return {
      arises: (state) => claim.from?.holds(space.partyStatesOf(state)) === true,
      isMet: (state) => claim.holds.holds(space.partyStatesOf(state)),
    };
  return {
    arises: () => true,
    isMet: (state) => !hasProperty(space.verdictIfRunEnds(state)?.sets.violated ?? 0n, propertyIndex),
  };
}

/** Takes the walk along the search's path to a violation of safety, and returns the same walk. */
export function walkToViolation(walk: Walk, search: GenericSearch, { state, step }: ViolationInSearch): Walk {
  const real = walk.follow(search, search.statesOnPathTo(state));
  if (step !== undefined) walk.take(real(step));
  return walk;
}

/** Takes the walk along a lasso's stem and once round its cycle, and ends the trace with the violation of the liveness property. */
export function walkAlongLasso(walk: Walk, search: GenericSearch, { stem, cycle }: Lasso, propertyIndex: number): Walk {
  const claim = search.space.conditions.claims.find((each) => each.propertyIndex === propertyIndex);
  walk.follow(search, stem);
  walk.reportUndeliveredAsLost(cycle);
  if (cycle.length > 0) walk.note('The following steps repeat FOR EVER');
  for (const step of cycle) walk.take(step);
  if (claim === undefined) walk.end();
  else
    walk.endWithViolation(
      claim,
      `${cycle.length > 0 ? 'This never ends' : 'Nothing more happens'}, and ${claim.id} is still owed`,
    );
  return walk;
}

/** Returns the timeline up to the violation of `property`, or of the whole walk if no property is given. */
export function timelineOfWalk({ properties, judgement }: GenericSystem, walk: Walk, property?: Property): Timeline {
  const at = walk.violations.find((each) => each.property === property?.id)?.at ?? walk.trace.length - 1;
  const cut = walk.traceTo(at);
  const timeline = violationTimeline(cut, {
    properties: property === undefined || properties.includes(property) ? properties : [...properties, property],
    judgement,
    clock: walk.space.clocks === undefined ? 'steps' : 'ms',
    property,
  });
  const events = timeline.events.map((event, index) => ({ ...event, at: cut[index]?.at ?? 0 }));
  return { ...timeline, events, ...(property === undefined && { witnesses: [] }) };
}

/** Describes a walk that violates the property. The keys and values of `saved` are a stored format, including `engine: 'open'`. */
export function counterexampleOf(system: GenericSystem, walk: Walk, property: Property): GenericCounterexample {
  const at = walk.violations.find((each) => each.property === property.id)?.at;
  if (at === undefined) throw new RangeError(`the schedule that was found does not violate ${property.id}`);
  const length = registrySteps(walk.trace.slice(0, at + 1)).length;
  const path = { steps: [], trace: walk.traceTo(at), lastIndex: at, length };
  const id = failureId(property.id, { draft: system.name, property: property.id, schedule: traceToViolation(path) });
  const found = describePath(system, id, property, path);
  const { isExact, capacity, compiled } = walk.space;
  const steps = walk.steps.filter(({ from }) => from <= at).length;
  return {
    trace: found.trace,
    summary: {
      ...found.summary,
      timeline: timelineOfWalk(system, walk, property),
    },
    saved: {
      ...SAVED_PATH_FORMAT,
      id,
      draft: system.name,
      property: property.id,
      steps: length,
      setting: {
        engine: 'open',
        isExact,
        ...(capacity !== compiled.model.network.capacity && { capacity }),
        ...system.stored,
      },
      schedule: walk.savedSteps().slice(0, steps),
    },
  };
}

/** Finds a path on which a liveness property stays due for ever. `search` must have begun at the walk's current state. */
export function lassoAfter(
  { space, dueClaims: owed, state }: Walk,
  search: GenericSearch,
  propertyIndex: number,
): Lasso | undefined {
  const { arises, isMet } = obligationOf(space, propertyIndex);
  const here = [...owed].some((claim) => claim.propertyIndex === propertyIndex) ? state.join() : undefined;
  return runToCompletion(analyseObligation(search, { arises: (each) => arises(each) || each.join() === here, isMet }))
    .lasso;
}

/** Returns the violated properties that count against the system, in the order in which the walk has violated them. */
export const violatedBy = (system: GenericSystem, { violations }: Walk): readonly Property[] =>
  violations.flatMap(({ property }) =>
    system.properties.filter((each) => each.id === property && system.countsViolationOf(each)),
  );

/** Says whether an entry of `search.found` for this property is a violation that counts. For a `sometimes`, the entry is its goal instead. */
export const countsAsViolation = (system: GenericSystem, { conditions }: Space, propertyIndex: number): boolean =>
  system.countsViolationOf(system.properties[propertyIndex] as Property) &&
  !conditions.claims.some((claim) => claim.propertyIndex === propertyIndex && claim.kind === 'sometimes');
