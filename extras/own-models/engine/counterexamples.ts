/** What a search has found, as schedules: for a reader, and as files that can be replayed. */

import type { Property } from '../../../properties/property.ts';
import { hasProperty } from '../../../properties/property-set.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { FailureSummary } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import { describePath, type FoundTrace } from '../../../sims/model-checker/counterexamples/failure.ts';
import { traceToViolation } from '../../../sims/model-checker/counterexamples/path.ts';
import { failureId, SAVED_PATH_FORMAT, type SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import { finished } from '../../../sims/model-checker/slices.ts';
import { type Lasso, type Obligation, owedIn } from './liveness.ts';
import type { Breach, Search } from './search.ts';
import type { Space } from './space.ts';
import type { OpenSystem } from './system.ts';
import type { Walk } from './walk.ts';

export interface Counterexample {
  readonly summary: FailureSummary;
  readonly trace: FoundTrace;
  readonly saved: SavedPath;
}

/** Of the liveness property at this place. For a monitor, every state owes an end that it would accept. */
export function obligationOf(space: Space, place: number): Obligation {
  const claim = space.conditions.claims.find((each) => each.place === place);
  if (claim !== undefined)
    return {
      arises: (state) => claim.from?.holds(space.standingsOf(state)) === true,
      isMet: (state) => claim.holds.holds(space.standingsOf(state)),
    };
  return { arises: () => true, isMet: (state) => !hasProperty(space.ending(state)?.sets.violated ?? 0n, place) };
}

export function walkToBreach(walk: Walk, search: Search, { state, step }: Breach): Walk {
  const real = walk.follow(search, search.chain(state));
  if (step !== undefined) walk.take(real(step));
  return walk;
}

export function walkAlongLasso(walk: Walk, search: Search, { stem, cycle }: Lasso, place: number): Walk {
  const claim = search.space.conditions.claims.find((each) => each.place === place);
  walk.follow(search, stem);
  walk.loseAllBut(cycle);
  if (cycle.length > 0) walk.note('The following steps repeat FOR EVER');
  for (const step of cycle) walk.take(step);
  if (claim === undefined) walk.end();
  else
    walk.breach(
      claim,
      `${cycle.length > 0 ? 'This never ends' : 'Nothing more happens'}, and ${claim.id} is still owed`,
    );
  return walk;
}

/** Up to the violation of `property`, or whole. */
export function timelineOfWalk({ properties, judgement }: OpenSystem, walk: Walk, property?: Property): Timeline {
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

/** `walk` violates the property. */
export function counterexampleOf(system: OpenSystem, walk: Walk, property: Property): Counterexample {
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
      schedule: walk.taken().slice(0, steps),
    },
  };
}

/** A way on which the property at this place stays owed for ever. `search` has begun where the walk is. */
export function lassoAfter({ space, owed, state }: Walk, search: Search, place: number): Lasso | undefined {
  const { arises, isMet } = obligationOf(space, place);
  const here = [...owed].some((claim) => claim.place === place) ? state.join() : undefined;
  return finished(owedIn(search, { arises: (each) => arises(each) || each.join() === here, isMet })).lasso;
}

/** The properties that count, in the order in which the walk has violated them. */
export const violatedBy = (system: OpenSystem, { violations }: Walk): readonly Property[] =>
  violations.flatMap(({ property }) => system.properties.filter((each) => each.id === property && system.counts(each)));

/** Whether what a search finds for the property at this place is a violation that counts. For a `sometimes` it is the goal. */
export const isBreach = (system: OpenSystem, { conditions }: Space, place: number): boolean =>
  system.counts(system.properties[place] as Property) &&
  !conditions.claims.some((claim) => claim.place === place && claim.kind === 'sometimes');
