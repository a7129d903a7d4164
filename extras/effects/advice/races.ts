/**
 * Explains a violation as a race between two origins, that is, two parts of the program such as the handlers of two requests. There
 * are two patterns, and each returns undefined unless the run shows it:
 * - `staleReadPattern`: pay#1 reads "unpaid", pay#2 writes "paid", and pay#1 then charges all the same.
 * - `overlapPattern`: no such read is seen, but one request began while another was at work.
 */
import { durationAsText } from '../../../conformance/harness/effects-file/lengths.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { CallOrigin } from '../history/origins.ts';
import { shareTable } from '../history/statements.ts';
import { doneAt, endOf, isDelay, msPassedIn, sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, isKnownOrigin, isReading } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { hasNoFailureOrDelay, isDuplicate, repeatedWrites } from './patterns.ts';
import { advise, type FailureAdvice } from './reasons.ts';
import { retellRunBetween } from './turns.ts';

/** A statement that takes a lock or a claim. A program that sends one has already tried what the fix for races asks for. */
const TAKES_LOCK = /\bfor (no key )?(update|share)\b|advisory|get_lock|^lock|NX\b|^EVAL/i;

interface StaleRead {
  /** One origin reads a table. */
  readonly read: CallEvent;
  /** Another origin changes that table, too late for the read to see it. */
  readonly change: CallEvent;
  /** The first origin then writes or calls a provider, without reading again. */
  readonly act: CallEvent;
}

export function staleReadPattern(failure: FailureContext): Explanation | undefined {
  const changing = failure.calls.filter((call) => failure.changedAnything(call));
  for (const act of suspectedActs(failure, changing).toReversed()) {
    const origin = failure.originOf(act);
    const earlierReads = origin.calls.filter((call) => isReading(call) && timeOf(call) < timeOf(act));
    const changesByOthers = changing.filter((call) => doneAt(call) < doneAt(act) && failure.originOf(call) !== origin);
    for (const change of changesByOthers) {
      const read = earlierReads.findLast((each) => shareTable(each, change));
      if (read !== undefined && isStale({ read, change, act }, failure))
        return explainStaleRead({ read, change, act }, failure);
    }
  }
  return undefined;
}

/** Returns the calls that may have caused the violation, the likeliest last. */
function suspectedActs(failure: FailureContext, changing: readonly CallEvent[]): readonly CallEvent[] {
  const { affectingWrites: writes, finding } = failure;
  /** Once two origins have each added a row, the record is doubled, and a later write is not to blame. */
  const inserts = failure.isDuplicatedEffect ? writes.filter(({ label }) => /^insert/i.test(label)) : [];
  const areRivals = (one: CallEvent, other: CallEvent) =>
    shareTable(other, one) && failure.originOf(other) !== failure.originOf(one) && other.label !== one.label;
  const doubling = inserts.findLast((insert) => inserts.some((other) => areRivals(insert, other)));
  const suspectedWrites = writes.filter((write) => doubling === undefined || timeOf(write) <= timeOf(doubling));
  const mayBeAnyChange = writes.length === 0 || finding.isAtProvider === true;
  return mayBeAnyChange ? [...changing, ...suspectedWrites] : suspectedWrites;
}

function isStale({ read, change }: StaleRead, failure: FailureContext): boolean {
  const reader = failure.originOf(read);
  const visibleAt = doneAt(failure.commitOf(change));
  const hasSeenChange = doneAt(read) > visibleAt;
  if (hasSeenChange || !isKnownOrigin(reader) || !isKnownOrigin(failure.originOf(change))) return false;
  if (reader.request !== undefined) return true;
  /** All runs of a job share one origin, so the read may be from an earlier run. It counts only if a call was open during the change. */
  return reader.calls.some((call) => sentAt(call) < visibleAt && timeOf(change) < endOf(call));
}

function explainStaleRead(stale: StaleRead, failure: FailureContext): Explanation {
  const { read, change, act } = stale;
  const { affectingWrites: writes, isDuplicatedEffect: isDouble } = failure;
  const [reader, writer] = [failure.originOf(read), failure.originOf(change)];
  const staleSince = Math.max(doneAt(change), doneAt(read));
  const acts = reader.calls.filter((call) => failure.changedAnything(call) && doneAt(call) > staleSince);
  const seen = staleReadText(stale, acts, failure);

  const haveBothActed = isDouble || acts.some((each) => shareTable(each, read));
  const changesAffectedColumns = (call: CallEvent) => writes.includes(call) && !failure.setsOnlyOtherColumns(call);
  const isToBlame = (call: CallEvent) => shareTable(call, read) || (haveBothActed && changesAffectedColumns(call));
  const culprits = isDouble ? repeatedWrites(failure) : acts.filter(isToBlame);
  return { ...raceAdvice(failure, [reader, writer], seen, haveBothActed, act), culprits };
}

/** Returns a text like "pay#1 read … before pay#2 ran …; pay#1 then sent …". `acts` is all that the reader has changed since its read became stale. */
function staleReadText({ read, change, act }: StaleRead, acts: readonly CallEvent[], failure: FailureContext): string {
  const { affectingWrites: writes, events } = failure;
  const writer = failure.originOf(change);
  const [readerName, writerName] = [failure.name(failure.originOf(read)), failure.name(writer)];
  const isBetween = (call: CallEvent) => doneAt(read) < doneAt(call) && doneAt(call) < doneAt(act);
  const writtenMeanwhile = writer.calls.filter((call) => call === change || (writes.includes(call) && isBetween(call)));
  const when =
    timeOf(change) < timeOf(read)
      ? `while ${writerName} had not yet committed ${failure.quote(change)}`
      : `before ${writerName} ${failure.describeAll(writtenMeanwhile)}`;
  const passedMs = events
    .filter((event) => timeOf(read) < timeOf(event) && timeOf(event) < doneAt(act))
    .reduce((sum, event) => sum + msPassedIn(event), 0);
  const later = passedMs > 0 ? `, ${durationAsText(passedMs)} after its read,` : '';
  return `${readerName} ${failure.describe(read)} ${when}; ${readerName} then${later} ${failure.describeAll(acts)}`;
}

/** The fix for races is given only if both origins have acted where only one may, and nothing else has gone wrong. */
function raceAdvice(
  failure: FailureContext,
  [one, other]: readonly [CallOrigin, CallOrigin],
  seen: string,
  haveBothActed: boolean,
  call: CallEvent | undefined,
): FailureAdvice {
  const isUnguarded =
    haveBothActed && hasNoFailureOrDelay(failure) && !failure.calls.some(({ label }) => TAKES_LOCK.test(label));
  const codeWithFix = isDuplicate(one.request, other.request) ? 'met/copy' : 'met/rival';
  const advice = advise(isUnguarded ? codeWithFix : 'seen/overlap', { seen });
  // Results store these facts. `partner` is the concurrent request.
  const facts = { seen, request: one.name, action: one.name, partner: other.name, call: call?.label ?? '' };
  return { ...advice, reason: { ...advice.reason, facts } };
}

/** A request begins while another origin is at work. */
interface Overlap {
  readonly first: CallOrigin;
  readonly second: CallOrigin;
  /** The request of the second origin. */
  readonly request: CallEvent;
  /** A call that was waiting for its response when that request came, as one does that the harness has paused. */
  readonly paused: CallEvent | undefined;
}

export function firstOverlap(failure: FailureContext): Overlap | undefined {
  const { origins, events, calls } = failure;
  if (events.some(isDelay)) return undefined;
  for (const second of origins) {
    const { request } = second;
    if (request === undefined) continue;
    const spansRequest = (from: number, to: number) => from < timeOf(request) && timeOf(request) < to;
    const paused = calls.find(
      (call) =>
        spansRequest(sentAt(call), endOf(call)) &&
        call.incarnation === request.incarnation &&
        !failure.isIdleBackgroundCall(call),
    );
    const openOrigin = origins.find(
      (origin) => origin.request && spansRequest(timeOf(origin.request), endOf(origin.request)),
    );
    const first = openOrigin ?? (paused && failure.originOf(paused));
    if (first !== undefined) return { first, second, request, paused };
  }
  return undefined;
}

export function overlapPattern(failure: FailureContext): Explanation | undefined {
  const found = firstOverlap(failure);
  if (found === undefined) return undefined;
  const { first, second, request, paused } = found;
  const [one, other] = [failure.name(first), failure.name(second)];
  /** Describing the turns also adds their calls to those that the report must show, whichever text is used. */
  const allTurns = retellRunBetween(failure, timeOf(first.request ?? paused ?? request));
  const wasPausedThroughout = paused !== undefined && first.calls.includes(paused) && endOf(request) < endOf(paused);
  const seen = wasPausedThroughout
    ? pausedText(found, paused, failure)
    : `${one} and ${other} were at work at the same time: ${allTurns}`;
  const haveBothActed = failure.isDuplicatedEffect && isDuplicate(first.request, request);
  return { ...raceAdvice(failure, [first, second], seen, haveBothActed, paused), culprits: repeatedWrites(failure) };
}

/** Describes how the second request ran from its beginning to its end while the first waited at one call. */
function pausedText({ first, second, request }: Overlap, paused: CallEvent, failure: FailureContext): string {
  const name = failure.name(first);
  const callsBefore = first.calls.filter(
    (call) => doneAt(call) < timeOf(request) && !failure.isIdleBackgroundCall(call),
  );
  const callsAfter = first.calls.filter((call) => doneAt(call) > timeOf(request));
  const before = failure.describeAll(callsBefore);
  const during = retellRunBetween(failure, timeOf(request), endOf(request));
  const after = failure.describeAll(callsAfter, first.request);
  const hasThirdOriginWrittenLater = failure.affectingWrites.some(
    (write) => ![first, second].includes(failure.originOf(write)) && timeOf(write) > endOf(paused),
  );
  return [
    ...(before === '' ? [] : [`${name} ${before}`]),
    `while ${name} waited at ${failure.quote(paused)}, ${during}`,
    `${name} then ${after || 'went on'}`,
    ...(hasThirdOriginWrittenLater ? [`then ${retellRunBetween(failure, endOf(first.request ?? paused))}`] : []),
  ].join('; ');
}
