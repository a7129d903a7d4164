/** The timeline of a path that a search has found. It has no clock, so a step is its moment. */

import type { Observation } from '../../../model/observation.ts';
import { neverDecided } from '../../../properties/composite/reasons.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { namedTimeline, type PartyNames } from '../../../properties/party-names.ts';
import type { Judgement, Property } from '../../../properties/property.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import { machinesOf } from '../../run/timeline/party-states.ts';
import { delivery } from '../successors/actions.ts';
import { type PathStates, standingsOf } from './party-states.ts';
import type { Path } from './path.ts';

/** What a way is judged by; every system is one. */
export interface CheckedSystem {
  readonly properties: readonly Property[];
  readonly judgement: Judgement;
  readonly names?: PartyNames | undefined;
}

export function wayTimeline(path: PathStates, way: Path, judged: CheckedSystem, property: Property): Timeline {
  const timeline = pathTimeline(path, way, judged, property);
  const events = brokenAtLast(timeline.events, timeline.properties.indexOf(property.id));
  /** The way to an endless loop shows that nothing was begun, but not what a party does in that loop. */
  const isOpenComposite = property.id === 'T2' && way.trace[0]?.type === 'composite.issued';
  const why = isOpenComposite ? neverDecided(way.trace) : undefined;
  if (why === undefined) return { ...timeline, events };
  return { ...timeline, events, reasons: [...(timeline.reasons ?? []), { rule: property.id, ...why }] };
}

/** `property`: the one that the last observation violates, if it does. */
export function pathTimeline(
  path: PathStates,
  way: Path,
  { properties, judgement, names }: CheckedSystem,
  property?: Property,
): Timeline {
  const cut = way.trace.slice(0, way.at + 1);
  const act = [...new Set(way.trace.map(({ composite }) => composite))].indexOf(cut.at(-1)?.composite ?? '');
  const machines = machinesOf(standingsOf(path, way.steps, act));
  const reasons = new Map(way.steps.flatMap(({ name, said }) => (said[0] === undefined ? [] : [[said[0].seq, name]])));
  const options = { properties, judgement, machines, clock: 'steps', property, reasons } as const;
  const timeline = namedTimeline(violationTimeline(causedIn(path, way, cut), options), names);
  /** The prologue is step 0. */
  const ends = way.steps.map(({ said }) => said.at(-1)?.seq ?? -1);
  const stepOf = (seq: number) => (seq < path.rows.reactions.composites ? 0 : ends.findIndex((end) => seq <= end) + 1);
  return { ...timeline, events: timeline.events.map((event) => ({ ...event, at: stepOf(event.seq) })) };
}

function messageOfLog(observation: Observation): string | undefined {
  if (observation.type === 'log.effective') return `CAS ${observation.value}`;
  if (observation.type !== 'log.answered') return undefined;
  return `${observation.operation.toUpperCase()} ${observation.value ?? observation.outcome}`;
}

/** Gives each event at which an arrow ends the name of its message. A delivery that shows nothing names the next event. */
export function withMessageNames(timeline: Timeline, { steps }: Path): Timeline {
  const names = new Map<number, string | undefined>();
  let delivered: string | undefined;
  for (const { name, said } of steps) {
    delivered = /^deliver ([^{ ]+)/.exec(name)?.[1] ?? delivered;
    for (const observation of said) {
      names.set(observation.seq, delivered ?? messageOfLog(observation));
      delivered = undefined;
    }
  }
  const events = timeline.events.map((event) => {
    const message = names.get(event.seq);
    return message === undefined ? event : { ...event, message };
  });
  return { ...timeline, events };
}

/** That an act stays open for ever is seen in the graph, and in none of its observations. */
function brokenAtLast(events: readonly TimelineEvent[], property: number): readonly TimelineEvent[] {
  const last = events.at(-1);
  const verdicts = events.flatMap((event) => event.verdicts ?? []);
  if (last === undefined || verdicts.some(([index, verdict]) => index === property && verdict === 'violated'))
    return events;
  const others = (last.verdicts ?? []).filter(([index]) => index !== property);
  return [...events.slice(0, -1), { ...last, verdicts: [...others, [property, 'violated']] }];
}

/** Within a step each observation leads to the next one. A step begins with a message, or happens by itself. */
function causedIn(path: PathStates, { steps }: Path, cut: readonly Observation[]): readonly Observation[] {
  const causes = new Map<number, number>();
  /** Per delivery that has become possible: the last observation of the step that sent the message. */
  const sent = new Map<string, number>();
  for (const [index, { name, child, said }] of steps.entries()) {
    const arrived = [...sent].findLast(([delivered]) => `${child} ${name}`.startsWith(delivered))?.[1];
    for (const [place, { seq }] of said.entries()) {
      const cause = place > 0 ? seq - 1 : arrived;
      if (cause !== undefined) causes.set(seq, cause);
    }
    /** A step that shows nothing passes on what led to it; the first one follows from the beginning. */
    const last = said.at(-1)?.seq ?? arrived ?? (index === 0 ? 0 : undefined);
    if (last !== undefined) for (const delivered of sentBetween(path, index)) sent.set(delivered, last);
  }
  return withCauses(cut).map((each) => {
    const cause = each.cause ?? causes.get(each.seq);
    return cause === undefined ? each : { ...each, cause };
  });
}

/** The deliveries that a step has made possible, by the place of the child and the name of the step that delivers. */
function sentBetween({ rows, states }: PathStates, step: number): readonly string[] {
  const [before, after] = [states[step], states[step + 1]];
  if (before === undefined || after === undefined) return [];
  const { reactions } = rows;
  return [...after.slice(1)].flatMap((number, place) => {
    const [then, now] = [rows.tupleOf(before[place + 1] as number), rows.tupleOf(number)];
    const toThisChild = reactions.toChild
      .messagesOf(now.toChild & ~then.toChild)
      .flatMap((message) =>
        reactions.hearings(message, now.kind, now.revoked).map((event) => delivery(event, 'child')),
      );
    const toItsLeg = reactions.toLeg
      .messagesOf(now.toLeg & ~then.toLeg)
      .flatMap((message) => reactions.assembly.heardByLeg(message).map((event) => delivery(event, 'leg')));
    return [...toThisChild, ...toItsLeg].map((name) => `${place} ${name}`);
  });
}
