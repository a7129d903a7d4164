/** What a trial recorded, as a timeline: for looking at a failed case. */

import { childOf, type Observation } from '../../../model/observation.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { eventWords } from '../../../properties/event-words.ts';
import { lastEvents } from '../../../properties/last-events.ts';
import { otherHalfOf } from '../../../properties/other-half.ts';
import { isPropertyId, property } from '../../../properties/registry.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { timelineOf } from '../../../properties/timeline.ts';
import type { Check } from '../trial.ts';
import type { Recorder, Violation } from './recorder.ts';
import { type Telling, withoutTrial } from './schedule-lines.ts';

/** In HOLD a log may be asked thousands of times. */
const MOST_EVENTS = 1_000;

/** A longer sentence would leave no room for the steps that led to it. */
const MAX_SAW = 200;

/**
 * The first of `failures` is marked in its place, unless a step of the trace shows a violation. The observations that
 * their reasons name are steps in any case, also if they are about another composite.
 */
export function trialTimeline(
  recorder: Pick<Recorder, 'trace' | 'violations' | 'properties' | 'judgement'>,
  telling: Telling,
  failures: readonly Check[] = [],
): Timeline {
  const needed = [...new Set(failures.flatMap(({ reason }) => reason?.events ?? []))];
  const { trace, violations, properties, judgement } = recorder;
  const violation = clearest(violations);
  /** Properties judge one composite. Without a violation, what failed may lie in any of them. */
  const composites = new Set([violation?.composite, ...needed.map((seq) => trace[seq]?.composite)]);
  const about = violation === undefined ? trace : trace.filter(({ composite }) => composites.has(composite));
  const isOne = new Set(about.map(({ composite }) => composite)).size < 2;
  const completing = violation === undefined ? undefined : trace[violation.seq];
  const other =
    violation === undefined || completing === undefined
      ? undefined
      : violation.otherSeq !== undefined
        ? trace[violation.otherSeq]
        : otherHalfOf(
            property(violation.property),
            completing,
            about.filter(({ seq, composite }) => seq < violation.seq && composite === violation.composite),
          );
  const timeline = timelineOf(withCauses(isOne ? about : about.map(named)), {
    properties: isOne ? properties : [],
    judgement,
    clock: 'ms',
    witnesses: [other, completing].filter((each) => each !== undefined),
  });
  const events = timeline.events.map((event, index): TimelineEvent => {
    const each = about[index];
    const { isDetail: _, ...rest } = event;
    if (each === undefined || !(telling.isShown(each, about, index) || needed.includes(each.seq)))
      return { ...rest, isDetail: true };
    const words = telling.sentenceOf?.(each);
    return words === undefined || words === eventWords(each) ? rest : { ...rest, text: words };
  });
  const [failed] = failures
    .filter(({ clause }) => !isPropertyId(clause))
    .map(({ clause, saw, byMonitor, after = trace.length }) => {
      /** A monitor judges an answer before it is recorded. */
      return { clause, saw, after: after + Number(byMonitor === true && trace[after]?.type === 'child.receipt') };
    })
    .sort((a, b) => a.after - b.after);
  if (failed !== undefined && (completing === undefined || completing.type === 'run.ended'))
    return lastEvents(withCheck({ ...timeline, events }, failed), MOST_EVENTS);
  return lastEvents({ ...timeline, events: untilSeen(events, timeline.witnesses.at(-1)) }, MOST_EVENTS);
}

/** The check as an event, at the party that was heard of last. A long wait after it must not push it out. */
function withCheck(
  timeline: Timeline,
  { clause, saw, after }: Pick<Check, 'clause' | 'saw'> & { readonly after: number },
): Timeline {
  const { events, parties } = timeline;
  const before = events.filter(({ seq }) => seq < after);
  const place = before.length;
  const last = before.at(-1) ?? events[0];
  if (last === undefined) return timeline;
  const { party } = before.findLast((each) => parties[each.party]?.role !== 'log') ?? last;
  const text = saw.length > MAX_SAW ? `a check of ${clause} fails` : withoutTrial(saw);
  const later = events
    .slice(place, place + MOST_EVENTS / 2)
    .map((each) => (each.cause === undefined || each.cause < place ? each : { ...each, cause: each.cause + 1 }));
  const check: TimelineEvent = { seq: last.seq, at: last.at, party, kind: 'fault', text, isOfAll: true };
  return { ...timeline, events: [...before, check, ...later], witnesses: [place] };
}

/** Of a judged history the first contradiction: later ones are answers that only report its result. */
function clearest(violations: readonly Violation[]): Violation | undefined {
  const [first] = violations;
  if (first?.otherSeq === undefined) return first;
  return violations.filter(({ composite }) => composite === first.composite).sort((a, b) => a.seq - b.seq)[0];
}

/** After a violation the case only asks how it ends, unless something more happens. */
function untilSeen(events: readonly TimelineEvent[], violation: number | undefined): readonly TimelineEvent[] {
  if (violation === undefined) return events;
  return events.slice(
    0,
    Math.max(
      violation,
      events.findLastIndex(({ isDetail }) => isDetail !== true),
    ) + 1,
  );
}

/** A child's name is its own only within its composite. */
function named(each: Observation): Observation {
  const inFull = (child: string) => `${child} in ${withoutTrial(each.composite)}`;
  if (each.type === 'composite.issued')
    return { ...each, children: each.children.map((one) => ({ ...one, child: inFull(one.child) })) };
  const child = childOf(each);
  if (child === undefined) return each;
  return { ...each, child: inFull(child), party: each.role === 'child' ? inFull(each.party) : each.party };
}
