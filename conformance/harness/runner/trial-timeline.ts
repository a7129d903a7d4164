/**
 * Turns the trace of a trial into the timeline that a report draws, in four steps:
 *
 * 1. It selects the observations: those of the transaction that has violated a property, or all of them if no property was violated.
 * 2. It finds the *witnesses* of the violation, such as the commit at one service and the abort at another, which the report marks.
 * 3. The role says which observations are steps. All others are marked as details, which a report folds away.
 * 4. It inserts the first failed check as an event. If the witnesses show the failure already, it cuts the uneventful end off instead.
 *
 * For example, the trace is: prepare, read of the log, timer, release, status. A check has failed after the release, and the role does not
 * show requests for the status. The timeline is then: prepare, read of the log, timer, release, the failed check, and the status as a detail.
 *
 * A `seq` is the position of an observation in the whole trace. An *index* is a position in the timeline, which may have fewer events.
 */

import { childOf, type Observation } from '../../../model/observation.ts';
import { counterpartOf } from '../../../properties/counterpart.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { phraseOfObservation } from '../../../properties/event-words.ts';
import { lastEvents } from '../../../properties/last-events.ts';
import { isPropertyId, property } from '../../../properties/registry.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { timelineOf } from '../../../properties/timeline.ts';
import type { TrialCheck } from '../trial.ts';
import type { PropertyViolation, Recorder } from './recorder.ts';
import { nameInComposite, type TraceFormat, withoutTrialName } from './schedule-lines.ts';

/** A participant that waits for a decision may ask the log thousands of times, so only the last events are kept. */
const MAX_EVENTS = 1_000;
/** A longer text of a check would leave no room for the steps that led to the check. */
const MAX_CHECK_CHARACTERS = 200;

/** A failed check that is drawn just before the observation with the number `beforeSeq`. */
interface PlacedCheck extends Pick<TrialCheck, 'clause' | 'saw'> {
  readonly beforeSeq: number;
}

export function trialTimeline(
  recorder: Pick<Recorder, 'trace' | 'violations' | 'properties' | 'judgement'>,
  format: TraceFormat,
  failures: readonly TrialCheck[] = [],
): Timeline {
  const { trace, properties, judgement } = recorder;
  const violation = violationToShow(recorder.violations);
  // An observation that the diagnosis of a failure cites is always shown, also if it belongs to another transaction.
  const citedSeqs = new Set(failures.flatMap(({ reason }) => reason?.events ?? []));
  const selected = selectObservations(trace, violation, citedSeqs);
  const witnesses = violation === undefined ? [] : witnessesOf(violation, trace);

  // A property judges one transaction, so a timeline of several has no verdicts. The timeline gets one event for each selected observation.
  const isOneComposite = new Set(selected.map(({ composite }) => composite)).size < 2;
  const plain = timelineOf(withCauses(isOneComposite ? selected : selected.map(withQualifiedNames)), {
    properties: isOneComposite ? properties : [],
    judgement,
    clock: 'ms',
    witnesses,
  });
  const events = plain.events.map((event, index) => {
    const observation = selected[index];
    const isShown =
      observation !== undefined && (format.isShown(observation, selected, index) || citedSeqs.has(observation.seq));
    return isShown ? asStep(event, observation, format) : asDetail(event);
  });
  const timeline = { ...plain, events };

  // A violation that only the end of the run completes, such as a payment that never came, has no step that shows it.
  const completing = witnesses.at(-1);
  const isShownByWitnesses = completing !== undefined && completing.type !== 'run.ended';
  const check = isShownByWitnesses ? undefined : earliestCheck(failures, trace);
  return lastEvents(check === undefined ? withoutQuietEnd(timeline) : withCheck(timeline, check), MAX_EVENTS);
}

/**
 * Monitors report violations in the order of the trace, so the first one is shown. The role `log` has no monitors: it checks all responses
 * at the end, reports pairs that contradict each other in any order, and gives each an `otherSeq`. The earliest pair is shown then, since a
 * log that has once changed its value goes on contradicting itself.
 */
function violationToShow(violations: readonly PropertyViolation[]): PropertyViolation | undefined {
  const [first] = violations;
  const isFromHistoryCheck = first?.otherSeq !== undefined;
  if (!isFromHistoryCheck) return first;
  return violations.filter(({ composite }) => composite === first.composite).sort((a, b) => a.seq - b.seq)[0];
}

function selectObservations(
  trace: readonly Observation[],
  violation: PropertyViolation | undefined,
  citedSeqs: ReadonlySet<number>,
): readonly Observation[] {
  if (violation === undefined) return trace;
  const composites = new Set([violation.composite, ...[...citedSeqs].map((seq) => trace[seq]?.composite)]);
  return trace.filter(({ composite }) => composites.has(composite));
}

/** Returns the observation that completes the violation, after the earlier observation that it contradicts, if there is one. */
function witnessesOf(violation: PropertyViolation, trace: readonly Observation[]): readonly Observation[] {
  const completing = trace[violation.seq];
  if (completing === undefined) return [];
  const earlier = trace.filter(({ seq, composite }) => seq < violation.seq && composite === violation.composite);
  const contradicted =
    violation.otherSeq === undefined
      ? counterpartOf(property(violation.property), completing, earlier)
      : trace[violation.otherSeq];
  return contradicted === undefined ? [completing] : [contradicted, completing];
}

/** A step has the role's own sentence for the observation, if the role has one. */
function asStep(
  { isDetail: _, ...event }: TimelineEvent,
  observation: Observation,
  format: TraceFormat,
): TimelineEvent {
  const text = format.sentenceOf?.(observation);
  return text === undefined || text === phraseOfObservation(observation) ? event : { ...event, text };
}

const asDetail = ({ isDetail: _, ...event }: TimelineEvent): TimelineEvent => ({ ...event, isDetail: true });

/** Returns the failed check of a clause that was made first. The checks of properties are shown by their witnesses instead. */
function earliestCheck(failures: readonly TrialCheck[], trace: readonly Observation[]): PlacedCheck | undefined {
  const place = ({ clause, saw, byMonitor, after: traceLength = trace.length }: TrialCheck): PlacedCheck => {
    // The monitor of a sink's responses runs just before a response is recorded, as `child.receipt`. The reader should see the response first.
    const isAboutNextObservation = byMonitor === true && trace[traceLength]?.type === 'child.receipt';
    return { clause, saw, beforeSeq: isAboutNextObservation ? traceLength + 1 : traceLength };
  };
  const placed = failures.filter(({ clause }) => !isPropertyId(clause)).map(place);
  return placed.sort((a, b) => a.beforeSeq - b.beforeSeq)[0];
}

/** Inserts the check as the only witness. It is drawn at the party that has acted last, unless that is the decision log. */
function withCheck(timeline: Timeline, { clause, saw, beforeSeq }: PlacedCheck): Timeline {
  const { events, parties } = timeline;
  const earlier = events.filter(({ seq }) => seq < beforeSeq);
  const checkIndex = earlier.length;
  const previous = earlier.at(-1) ?? events[0];
  if (previous === undefined) return timeline;
  const { party } = earlier.findLast((each) => parties[each.party]?.role !== 'log') ?? previous;
  const text = saw.length > MAX_CHECK_CHARACTERS ? `a check of ${clause} fails` : withoutTrialName(saw);
  // The check is no observation, so it borrows the number and time of the event before. `isOfAll` makes a report print the text without a party's name.
  const check: TimelineEvent = { seq: previous.seq, at: previous.at, party, kind: 'fault', text, isOfAll: true };

  // The `cause` of an event is an index, and the check moves all later events back by one.
  const withShiftedCause = (event: TimelineEvent): TimelineEvent =>
    event.cause === undefined || event.cause < checkIndex ? event : { ...event, cause: event.cause + 1 };
  // Only the last events of a timeline are kept, so a long wait after the check is cut, or it would push the check out.
  const later = events.slice(checkIndex, checkIndex + MAX_EVENTS / 2).map(withShiftedCause);
  return { ...timeline, events: [...earlier, check, ...later], witnesses: [checkIndex] };
}

/** After a violation, a case mostly just asks how the transaction has ended. This drops the details after the last witness or step. */
function withoutQuietEnd(timeline: Timeline): Timeline {
  const { events, witnesses } = timeline;
  const lastWitnessIndex = witnesses.at(-1);
  if (lastWitnessIndex === undefined) return timeline;
  const lastStepIndex = events.findLastIndex(({ isDetail }) => isDetail !== true);
  return { ...timeline, events: events.slice(0, Math.max(lastWitnessIndex, lastStepIndex) + 1) };
}

/** Adds the transaction to each name of a child in the observation. */
function withQualifiedNames(observation: Observation): Observation {
  const qualify = (child: string): string => nameInComposite(child, observation.composite);
  if (observation.type === 'composite.issued')
    return { ...observation, children: observation.children.map((each) => ({ ...each, child: qualify(each.child) })) };
  const child = childOf(observation);
  if (child === undefined) return observation;
  const party = observation.role === 'child' ? qualify(observation.party) : observation.party;
  return { ...observation, child: qualify(child), party };
}
