/**
 * No call shows what a write has made of a record. So a failure is replayed, and the harmed record is read at each step. This file
 * finds its last change between two such readings, and who was at work then. If two parties were, it names neither.
 */
import { MAX_EXCERPT } from '../../../../model/excerpt.ts';
import { type CallEvent, callsIn, changesIn, type Event, isRestart, PROGRAM } from '../history/events.ts';
import type { History, Span } from '../history/history.ts';
import { closeOf } from '../history/lanes.ts';
import { INVARIANT_IS, isSql, queryFor, type Sighting } from '../history/records.ts';
import { endOf, isClockStep, jobIn, sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, isTroubled } from './failure-context.ts';
import type { Explanation } from './finding.ts';

/** What a replay has read of one record. */
export interface Replay {
  readonly record: string;
  readonly sightings: readonly Sighting[];
}

export interface LastChange {
  /** A replay that reads the harmed record may add to the cause. */
  readonly isTraceable?: true;
  /** What such a replay has seen, as a sentence. */
  readonly seen?: string | undefined;
  /** The statement that made the record wrong. */
  readonly call?: CallEvent;
}

/** The record had one value when a reading began at `from`, and another when the next reading ended at `to`. */
interface RecordChange extends Span {
  readonly before: string;
  readonly after: string;
}

const OUTSIDE_REQUESTS = 'outside any request';
/** Such a statement would keep a reading of the record waiting. */
const LOCKS_TABLE = /^(lock|truncate|alter)\b/i;

/** `worksInBackground`: the run without faults has made calls outside its requests. */
export function lastChangeFor(
  failure: FailureContext,
  { reason: { code }, culprits = [] }: Explanation,
  history: History,
  replay: Replay | undefined,
  worksInBackground: boolean,
): LastChange {
  const { spec, finding } = failure;
  const record = spec.server && queryFor(finding.effect, spec);
  const failedCall = /^(left|missing)\//.test(code) ? failure.calls.find(isTroubled) : undefined;
  const isAboutRecord =
    /^seen\/(sequence|overlap)/.test(code) || (!finding.isAtProvider && /^(met|twice|webhook|invariant)\//.test(code));
  if (record === undefined || !(isAboutRecord || failedCall)) return {};

  const hasStatements = failure.writes.some(({ isStatement }) => isStatement);
  const locksTable = callsIn(history.events).some(({ label }) => LOCKS_TABLE.test(label));
  const couldTellMore = isSql(record)
    ? hasStatements && culprits.length === 0 && !locksTable
    : !hasStatements && spec.database === undefined;
  if (!couldTellMore) return {};
  if (replay?.record !== finding.effect) return { isTraceable: true };

  const changes = changesOfRecord(replay.sightings, finding.subject ?? '');
  if (hasStatements) return harmfulStatement(changes.at(-1), failure);
  const isAfterFailedCall = (changes.at(-1)?.to ?? -Infinity) >= (failedCall?.at ?? 0);
  return isAfterFailedCall ? { seen: lastChangeText(changes, failure, history, worksInBackground) } : {};
}

function changesOfRecord(sightings: readonly Sighting[], order: string): readonly RecordChange[] {
  const ofOrder = sightings.filter(({ values }) => values.has(order));
  return ofOrder.flatMap((sighting, index) => {
    const previous = ofOrder[index - 1];
    const [before = '', after = ''] = [previous?.values.get(order), sighting.values.get(order)];
    return previous === undefined || before === after ? [] : { before, after, from: previous.from, to: sighting.to };
  });
}

function changeText({ before, after }: RecordChange, { finding }: FailureContext): string {
  const went = `went from ${before} to ${after}`;
  const record = finding.isAtProvider ? `the record of ${finding.effect}` : finding.effect;
  return `In a replay, ${record} last ${went.length > MAX_EXCERPT ? 'changed' : went}`;
}

/** The one write, or the commit of several, at which a record in a database became wrong. None if a later step may be to blame. */
function harmfulStatement(change: RecordChange | undefined, failure: FailureContext): LastChange {
  if (change === undefined) return {};
  const since = failure.writes.filter((write) => change.from < endOf(failure.commitOf(write)));
  const during = since.filter((write) => timeOf(failure.commitOf(write)) < change.to);
  const [commit, ...otherCommits] = new Set(during.map((write) => failure.commitOf(write)));
  const hasLaterWrites = during.length < since.length;
  if (commit === undefined || otherCommits.length > 0 || !isHarmful(change, hasLaterWrites, failure)) return {};
  const seen = `${changeText(change, failure)} when ${failure.name(failure.laneOf(commit))} ${failure.describeAll(during)}`;
  return { seen, call: (during.length === 1 && during[0]) || commit };
}

/** The value of a book begins with the number of its items. */
function isHarmful(change: RecordChange, hasLaterWrites: boolean, { finding, events }: FailureContext): boolean {
  const [before, after] = [Number.parseFloat(change.before), Number.parseFloat(change.after)];
  const changesWhatIsDue = (event: Event) =>
    changesIn(event).length > 0 || (event.type === 'call' && event.to === PROGRAM);
  const isFinal = !hasLaterWrites && !events.some((event) => timeOf(event) > change.to && changesWhatIsDue(event));
  switch (finding.rule) {
    case 'SAGA-DOUBLE':
      return after > Math.max(1, before);
    case 'SAGA-LEAK':
      return isFinal && after > before;
    case 'EFFECT-ACK':
      return isFinal && after < before;
    case 'EFFECT-BOOKS':
      return isFinal && after !== before;
    case 'EFFECT-INVARIANT':
      return change.after === INVARIANT_IS.broken ? !hasLaterWrites : isFinal;
    default:
      return false;
  }
}

/** For a record whose writes the harness does not see: during which request it last changed. */
function lastChangeText(
  changes: readonly RecordChange[],
  failure: FailureContext,
  history: History,
  worksInBackground: boolean,
): string | undefined {
  const last = changes.at(-1);
  if (last === undefined) return undefined;
  const seen = changeText(last, failure);
  const [party = OUTSIDE_REQUESTS, ...others] = partiesAtWork(last, failure, history);
  const mayHaveWorker =
    worksInBackground ||
    failure.spec.worker !== undefined ||
    changes.some((change) => partiesAtWork(change, failure, history).length === 0) ||
    callsIn(history.events).some(
      (call) => call.phase === 'background' || (call.status === 202 && endOf(call) < last.from),
    );
  if (others.length > 0 || (mayHaveWorker && party !== OUTSIDE_REQUESTS)) return `${seen}; who did that was not seen`;
  return typeof party === 'string' ? `${seen} ${party}` : `${seen} during ${placeInRequest(party, last, failure)}`;
}

/** The requests that could go on during the span, and words for whatever else was at work. */
function partiesAtWork(
  { from, to }: Span,
  { lanes }: FailureContext,
  { events, asides }: History,
): readonly (CallEvent | string)[] {
  const isHeldThroughout = (request: CallEvent) =>
    lanes
      .find((lane) => lane.request?.at === request.at)
      ?.calls.some((call) => sentAt(call) < from && to < timeOf(call) && to < endOf(request));
  const requests = callsIn(events).filter(
    (call) => call.to === PROGRAM && timeOf(call) < to && from < closeOf(call, events) && !isHeldThroughout(call),
  );
  const others = events
    .filter((event) => from < timeOf(event) && timeOf(event) < to)
    .flatMap((event) => {
      if (isRestart(event)) return 'across the restart';
      return isClockStep(event) || jobIn(event) !== undefined ? OUTSIDE_REQUESTS : [];
    });
  const steps = asides.filter((aside) => aside.kind !== 'query' && aside.from < to && from < aside.to);
  return [...requests, ...new Set([...others, ...steps.map(({ kind }) => `during "${kind}"`)])];
}

/** The request, with the call after which the change came, or else the one before which it came. */
function placeInRequest(request: CallEvent, change: Span, failure: FailureContext): string {
  const lane = failure.lanes.find((each) => each.request?.at === request.at);
  if (lane === undefined) return request.label;
  const previous = lane.calls.findLast((call) => sentAt(call) < change.from);
  if (previous !== undefined) return `${failure.name(lane)}, after it ${failure.describe(previous)}`;
  const next = lane.calls.find((call) => sentAt(call) > change.from);
  const isBeforeNext = next !== undefined && change.to < timeOf(next);
  return isBeforeNext ? `${failure.name(lane)}, before ${failure.quote(next)}` : failure.name(lane);
}
