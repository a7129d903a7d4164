/** Causes that lie in two parts of the program being at work at the same time. Each function returns undefined unless it sees its pattern. */
import { lengthText } from '../file/lengths.ts';
import type { CallEvent } from '../history/events.ts';
import type { Lane } from '../history/lanes.ts';
import { shareTable } from '../history/statements.ts';
import { doneAt, endOf, isDelay, passedIn, sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, isAttributed, isReading } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { isDuplicate, isUndisturbed, repeatedWrites } from './patterns.ts';
import { type Advice, advise } from './reasons.ts';
import { describeTurns } from './turns.ts';

/** A program that takes a lock or a claim has already tried what the fix for races asks for. */
const GUARD = /\bfor (no key )?(update|share)\b|advisory|get_lock|^lock|NX\b|^EVAL/i;

/** One lane reads, another changes what was read, and the first then acts without a second look. */
interface StaleRead {
  readonly read: CallEvent;
  readonly change: CallEvent;
  readonly act: CallEvent;
}

export function staleRead(failure: FailureContext): Explanation | undefined {
  const changing = failure.calls.filter((call) => failure.hasChanged(call));
  for (const act of harmfulActs(failure, changing).toReversed()) {
    const lane = failure.laneOf(act);
    const reads = lane.calls.filter((call) => isReading(call) && timeOf(call) < timeOf(act));
    for (const change of changing.filter((call) => doneAt(call) < doneAt(act) && failure.laneOf(call) !== lane)) {
      const read = reads.findLast((each) => shareTable(each, change));
      if (read !== undefined && isStale({ read, change, act }, failure))
        return explainStaleRead({ read, change, act }, failure);
    }
  }
  return undefined;
}

/** The calls that may have done the damage, the likeliest last. */
function harmfulActs(failure: FailureContext, changing: readonly CallEvent[]): readonly CallEvent[] {
  const { writes, finding } = failure;
  /** Once two lanes have each added a row, the record is doubled, and a later write is not to blame. */
  const inserts = failure.isDouble ? writes.filter(({ label }) => /^insert/i.test(label)) : [];
  const doubling = inserts.findLast((insert) =>
    inserts.some(
      (other) =>
        shareTable(other, insert) && failure.laneOf(other) !== failure.laneOf(insert) && other.label !== insert.label,
    ),
  );
  const mayBeAnyChange = writes.length === 0 || finding.isAtProvider === true;
  return [...(mayBeAnyChange ? changing : []), ...writes.filter((write) => timeOf(write) <= timeOf(doubling ?? write))];
}

function isStale({ read, change }: StaleRead, failure: FailureContext): boolean {
  const reader = failure.laneOf(read);
  const visibleAt = doneAt(failure.commitOf(change));
  if (doneAt(read) > visibleAt || !isAttributed(reader) || !isAttributed(failure.laneOf(change))) return false;
  /** The lane of a job has all its rounds, and a read in an earlier round says nothing. */
  const wasAtWork = reader.calls.some((call) => sentAt(call) < visibleAt && timeOf(change) < endOf(call));
  return reader.request !== undefined || wasAtWork;
}

function explainStaleRead({ read, change, act }: StaleRead, failure: FailureContext): Explanation {
  const { writes, events, isDouble } = failure;
  const [reader, writer] = [failure.laneOf(read), failure.laneOf(change)];
  const [readerName, writerName] = [failure.name(reader), failure.name(writer)];
  const isBetween = (call: CallEvent) => doneAt(read) < doneAt(call) && doneAt(call) < doneAt(act);
  const writtenMeanwhile = writer.calls.filter((call) => call === change || (writes.includes(call) && isBetween(call)));
  const when =
    timeOf(change) < timeOf(read)
      ? `while ${writerName} had not yet committed ${failure.quote(change)}`
      : `before ${writerName} ${failure.describeAll(writtenMeanwhile)}`;
  const acts = reader.calls.filter(
    (call) => failure.hasChanged(call) && doneAt(call) > Math.max(doneAt(change), doneAt(read)),
  );
  const passedMs = events
    .filter((event) => timeOf(read) < timeOf(event) && timeOf(event) < doneAt(act))
    .reduce((sum, event) => sum + passedIn(event), 0);
  const later = passedMs > 0 ? `, ${lengthText(passedMs)} after its read,` : '';
  const seen = `${readerName} ${failure.describe(read)} ${when}; ${readerName} then${later} ${failure.describeAll(acts)}`;

  const haveBothActed = isDouble || acts.some((each) => shareTable(each, read));
  const isToBlame = (call: CallEvent) =>
    shareTable(call, read) || (haveBothActed && writes.includes(call) && !failure.setsOnlyOtherColumns(call));
  const culprits = isDouble ? repeatedWrites(failure) : acts.filter(isToBlame);
  return { ...raceAdvice(failure, [reader, writer], seen, haveBothActed, act), culprits };
}

/** The fix for races is given only if both lanes have acted where only one may, and nothing else has gone wrong. */
function raceAdvice(
  failure: FailureContext,
  [one, other]: readonly [Lane, Lane],
  seen: string,
  haveBothActed: boolean,
  call: CallEvent | undefined,
): Advice {
  const isUnguarded = haveBothActed && isUndisturbed(failure) && !failure.calls.some(({ label }) => GUARD.test(label));
  const codeWithFix = isDuplicate(one.request, other.request) ? 'met/copy' : 'met/rival';
  const advice = advise(isUnguarded ? codeWithFix : 'seen/overlap', { seen });
  const facts = { seen, request: one.name, action: one.name, partner: other.name, call: call?.label ?? '' };
  return { ...advice, reason: { ...advice.reason, facts } };
}

/** A request begins while another lane is at work. */
interface Overlap {
  readonly first: Lane;
  readonly second: Lane;
  /** The request of the second lane. */
  readonly request: CallEvent;
  /** A call that was open when that request came. */
  readonly held: CallEvent | undefined;
}

export function firstOverlap(failure: FailureContext): Overlap | undefined {
  const { lanes, events, calls } = failure;
  if (events.some(isDelay)) return undefined;
  for (const second of lanes) {
    const { request } = second;
    if (request === undefined) continue;
    const comesBetween = (from: number, to: number) => from < timeOf(request) && timeOf(request) < to;
    const held = calls.find(
      (call) =>
        comesBetween(sentAt(call), endOf(call)) && call.incarnation === request.incarnation && !failure.isPoll(call),
    );
    const open = lanes.find((lane) => lane.request && comesBetween(timeOf(lane.request), endOf(lane.request)));
    const first = open ?? (held && failure.laneOf(held));
    if (first !== undefined) return { first, second, request, held };
  }
  return undefined;
}

export function overlap(failure: FailureContext): Explanation | undefined {
  const found = firstOverlap(failure);
  if (found === undefined) return undefined;
  const { first, second, request, held } = found;
  const [one, other] = [failure.name(first), failure.name(second)];
  const allTurns = describeTurns(failure, timeOf(first.request ?? held ?? request));
  const wasHeldThroughout = held !== undefined && first.calls.includes(held) && endOf(request) < endOf(held);
  const seen = wasHeldThroughout
    ? heldText(found, held, failure)
    : `${one} and ${other} were at work at the same time: ${allTurns}`;
  const haveBothActed = failure.isDouble && isDuplicate(first.request, request);
  return { ...raceAdvice(failure, [first, second], seen, haveBothActed, held), culprits: repeatedWrites(failure) };
}

/** The second request ran from its beginning to its end while the first waited at one call. */
function heldText({ first, second, request }: Overlap, held: CallEvent, failure: FailureContext): string {
  const name = failure.name(first);
  const before = failure.describeAll(
    first.calls.filter((call) => doneAt(call) < timeOf(request) && !failure.isPoll(call)),
  );
  const during = describeTurns(failure, timeOf(request), endOf(request));
  const after = failure.describeAll(
    first.calls.filter((call) => doneAt(call) > timeOf(request)),
    first.request,
  );
  const isLaterWriteOfThird = (write: CallEvent) =>
    ![first, second].includes(failure.laneOf(write)) && timeOf(write) > endOf(held);
  return [
    ...(before === '' ? [] : [`${name} ${before}`]),
    `while ${name} waited at ${failure.quote(held)}, ${during}`,
    `${name} then ${after || 'went on'}`,
    ...(failure.writes.some(isLaterWriteOfThird)
      ? [`then ${describeTurns(failure, endOf(first.request ?? held))}`]
      : []),
  ].join('; ');
}
