/**
 * This file turns a path into a timeline, which reports draw as a sequence chart. `properties/timeline.ts` builds a timeline
 * from any trace. A path adds the states of the machines, the causes, and the names of the steps. The model checker has no
 * clock, so the time of an event is the number of its step.
 */
import type { Observation } from '../../../model/observation.ts';
import { neverDecided } from '../../../properties/composite/reasons.ts';
import { namedTimeline, type PartyNames } from '../../../properties/party-names.ts';
import type { MonitorSettings, Property } from '../../../properties/property.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import { machinesForTimeline } from '../../run/timeline/party-states.ts';
import { traceWithCauses } from './causes.ts';
import { partyStatesAlong } from './party-states.ts';
import type { PathStates, TracedPath } from './path.ts';

/** A timeline needs a system's properties, the settings of its monitors (`judgement`), and the names that its parties have in reports. */
export interface SystemWithProperties {
  readonly properties: readonly Property[];
  readonly judgement: MonitorSettings;
  readonly names?: PartyNames | undefined;
}

/** Returns the timeline of a path up to its `lastIndex`. `property` is the one that the path violates, if there is one. */
export function pathTimeline(
  path: TracedPath,
  states: PathStates,
  system: SystemWithProperties,
  property?: Property,
): Timeline {
  const { properties, judgement, names } = system;
  // Of two composites, the timeline shows the machines of the one that the last observation belongs to.
  const compositeNames = [...new Set(path.trace.map(({ composite }) => composite))];
  const shownComposite = compositeNames.indexOf(path.trace[path.lastIndex]?.composite ?? '');
  const machines = machinesForTimeline(partyStatesAlong(states, path.steps, shownComposite));
  // The first observation of each step gets the name of the step as its reason.
  const reasons = new Map(
    path.steps.flatMap(({ name, observations: [first] }) => (first === undefined ? [] : [[first.seq, name]])),
  );
  const options = { properties, judgement, machines, clock: 'steps', property, reasons } as const;
  const timeline = namedTimeline(violationTimeline(traceWithCauses(path, states), options), names);

  const lastSeqs = path.steps.map(({ observations }) => observations.at(-1)?.seq ?? -1);
  const isPrologue = (seq: number) => seq < states.space.machines.compositeCount;
  const stepNumberOf = (seq: number) => (isPrologue(seq) ? 0 : lastSeqs.findIndex((last) => seq <= last) + 1);
  return { ...timeline, events: timeline.events.map((event) => ({ ...event, at: stepNumberOf(event.seq) })) };
}

/** Returns the timeline of a counterexample, in which the property is shown as violated even if it is a liveness property. */
export function counterexampleTimeline(
  path: TracedPath,
  states: PathStates,
  system: SystemWithProperties,
  property: Property,
): Timeline {
  const timeline = pathTimeline(path, states, system, property);
  const events = withViolationMarked(timeline.events, timeline.properties.indexOf(property.id));
  // T2 is closure. If a composite never closes, the trace ends before the endless loop. It can still show why nobody has decided.
  const isOpenComposite = property.id === 'T2' && path.trace[0]?.type === 'composite.issued';
  const reason = isOpenComposite ? neverDecided(path.trace) : undefined;
  if (reason === undefined) return { ...timeline, events };
  return { ...timeline, events, reasons: [...(timeline.reasons ?? []), { rule: property.id, ...reason }] };
}

/** No single observation violates a liveness property. If no event has the verdict `violated`, the last event gets it. */
function withViolationMarked(events: readonly TimelineEvent[], propertyIndex: number): readonly TimelineEvent[] {
  const last = events.at(-1);
  const isMarked = events
    .flatMap((event) => event.verdicts ?? [])
    .some(([index, verdict]) => index === propertyIndex && verdict === 'violated');
  if (last === undefined || isMarked) return events;
  const otherVerdicts = (last.verdicts ?? []).filter(([index]) => index !== propertyIndex);
  return [...events.slice(0, -1), { ...last, verdicts: [...otherVerdicts, [propertyIndex, 'violated']] }];
}

/**
 * Labels the arrows of a timeline. The first observation after a delivery gets the type of the delivered message, even if
 * it belongs to a later step. An observation of the log gets the operation and its value.
 */
export function withMessageNames(timeline: Timeline, { steps }: TracedPath): Timeline {
  const labels = new Map<number, string | undefined>();
  let deliveredType: string | undefined;
  for (const { name, observations } of steps) {
    deliveredType = /^deliver ([^{ ]+)/.exec(name)?.[1] ?? deliveredType;
    for (const observation of observations) {
      labels.set(observation.seq, deliveredType ?? labelOfLogEvent(observation));
      deliveredType = undefined;
    }
  }
  const events = timeline.events.map((event) => {
    const message = labels.get(event.seq);
    return message === undefined ? event : { ...event, message };
  });
  return { ...timeline, events };
}

function labelOfLogEvent(observation: Observation): string | undefined {
  // `log.effective` says that the log's value has changed, and `log.answered` that a caller has got its reply.
  if (observation.type === 'log.effective') return `CAS ${observation.value}`;
  if (observation.type !== 'log.answered') return undefined;
  return `${observation.operation.toUpperCase()} ${observation.value ?? observation.outcome}`;
}
