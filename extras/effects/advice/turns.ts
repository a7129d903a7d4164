/**
 * Retells a stretch of a run for the cause of a failure: "pay#1 ran …; then the program was killed; then pay#2 read …". Each clause is a *turn*: what one
 * origin (one part of the program) does before another does anything, or one event that concerns all, such as a kill. The patterns of `races.ts` and
 * `sequences.ts` call `retellRunBetween`. A note's `retold` is its wording for such a clause.
 *
 * `isClockStep` holds for a note on time that has passed, and `isDelay` for the note of the fault `time-passes`, which comes just before its steps.
 */
import {
  type CallEvent,
  type Event,
  isCrash,
  NO_REPLY,
  type NoteEvent,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { isCallByProgram, isRestart } from '../history/calls.ts';
import type { CallOrigin } from '../history/origins.ts';
import { endOf, isClockStep, isDelay, sentAt, timeOf } from '../history/time.ts';
import { changeText, type FailureContext, RELEVANCE } from './failure-context.ts';

const MAX_TURNS = 6;

interface Turn {
  readonly origin?: CallOrigin;
  readonly calls: CallEvent[];
  /** The origin's request, if its response comes in this turn. */
  request?: CallEvent;
  /** The whole clause, if the turn has no origin. */
  readonly text?: string;
  /** The step of the clock, if the turn is one. */
  readonly step?: NoteEvent;
  /** The time of the event by which the turn begins. */
  readonly at: number;
}

/** Describes the last of the turns between two times, and the most relevant others, in their order. */
export function retellRunBetween(failure: FailureContext, from: number, to = Infinity): string {
  const all = withoutFailedRetries(turnsBetween(failure, from, to));
  const turns = to === Infinity ? withoutNeedlessTime(all, failure) : all;
  const [last, ...earlier] = turns.toReversed();
  const heaviestFirst = earlier.toSorted((a, b) => weightOf(b, turns, failure) - weightOf(a, turns, failure));
  const chosen = [last, ...heaviestFirst].slice(0, MAX_TURNS);
  return turns
    .filter((turn) => chosen.includes(turn))
    .map(({ origin, calls, request, text }) =>
      origin === undefined ? text : `${failure.name(origin)} ${failure.describeAll(calls, request)}`,
    )
    .join('; then ');
}

/** Returns the time at which an event is retold. For a request that is the time of its response, after the calls that its handler has made. */
function momentOf(event: Event): number {
  const isAnsweredRequest = event.type === 'call' && event.to === PROGRAM && event.reply !== NO_REPLY;
  return isAnsweredRequest ? endOf(event) : timeOf(event);
}

function turnsBetween(failure: FailureContext, from: number, to: number): readonly Turn[] {
  const turns: Turn[] = [];
  const events = failure.events.filter((event) => timeOf(event) >= from && momentOf(event) <= to);
  for (const event of events.toSorted((a, b) => momentOf(a) - momentOf(b))) {
    if (event.type === 'late') {
      const changes = event.changes.map(changeText).join(' and ');
      if (changes !== '') turns.push({ calls: [], text: `${changes} at ${event.call.to}`, at: timeOf(event) });
    } else if (event.type === 'note') {
      const text = noteText(event, failure);
      if (text !== undefined)
        turns.push({ calls: [], text, at: timeOf(event), ...(isClockStep(event) && { step: event }) });
    } else addCall(event, turns, failure);
  }
  return turns;
}

/** Adds a call or a request to the last turn if that is of its origin, and otherwise begins a new turn. */
function addCall(call: CallEvent, turns: Turn[], failure: FailureContext): void {
  const isRequest = call.to === PROGRAM;
  if (!isRequest && (failure.relevanceOf(call) === RELEVANCE.nothing || failure.isIdleBackgroundCall(call))) return;
  const origin = failure.originOf(call);
  const last = turns.at(-1);
  const turn: Turn = last?.origin === origin ? last : { origin, calls: [], at: timeOf(call) };
  if (turn !== last) turns.push(turn);
  if (isRequest) turn.request = call;
  else turn.calls.push(call);
}

/** Returns the clause for a note, or undefined if the note says nothing about a cause. */
function noteText(note: NoteEvent, failure: FailureContext): string | undefined {
  const isBeforeFirstCall = !failure.events.some((event) => event.type === 'call' && sentAt(event) < timeOf(note));
  if (isClockStep(note)) return isBeforeFirstCall ? undefined : `${note.retold}${whileText(note, failure)}`;
  if (note.job === undefined) return note.retold;
  /** A job that makes calls has a turn of its own. */
  const next = failure.events[failure.events.indexOf(note) + 1];
  return next?.type === 'call' && isCallByProgram(next) ? undefined : `job ${note.job} ran`;
}

/** Says what the program was doing during this step of the clock: " while the program was down", or " while pay waited at …". */
function whileText(step: NoteEvent, failure: FailureContext): string {
  const earlier = failure.events.filter((event) => timeOf(event) < timeOf(step));
  const lastCrash = earlier.findLast(isCrash);
  const isDown = lastCrash !== undefined && !earlier.slice(earlier.indexOf(lastCrash)).some(isRestart);
  if (isDown) return ` while the ${lastCrash.type === 'note' ? lastCrash.party : PROGRAM} was down`;
  /** A call from before the last kill may still be open, but nobody is waiting for it. */
  const aliveSince = lastCrash === undefined ? -Infinity : timeOf(lastCrash);
  const isAwaited = (call: CallEvent) =>
    aliveSince < sentAt(call) && sentAt(call) < timeOf(step) && timeOf(step) < endOf(call);
  const awaited = failure.calls.find((call) => isAwaited(call) && (call.isStatement || call.reply !== ''));
  if (awaited === undefined) return '';
  return ` while ${failure.name(failure.originOf(awaited))} waited at ${failure.quote(awaited)}`;
}

/** Of requests that failed in the same way, only the first is told. */
function withoutFailedRetries(turns: readonly Turn[]): readonly Turn[] {
  const contentOf = ({ request, calls, text }: Turn) =>
    JSON.stringify([text, [request, ...calls].map((call) => [call?.label, call?.reply])]);
  const isFailedRequest = ({ request }: Turn) => request !== undefined && request.outcome !== 'ok';
  const repeatsEarlierTurn = (turn: Turn) => turns.find((each) => contentOf(each) === contentOf(turn)) !== turn;
  return turns.filter((turn) => !(isFailedRequest(turn) && repeatsEarlierTurn(turn)));
}

/**
 * Time passes at the end of every run. If no turn follows, the failure has needed that time only if the time is a fault of the schedule,
 * or if the affected record has changed meanwhile, as it does by a timer that makes no call.
 */
function withoutNeedlessTime(turns: readonly Turn[], failure: FailureContext): readonly Turn[] {
  const { events, recordChangedAfter } = failure;
  const isOfFault = (step: NoteEvent) => {
    const previous = events[events.indexOf(step) - 1];
    return previous !== undefined && isDelay(previous);
  };
  const lastNeeded = turns.findLastIndex(({ step }) => step === undefined || isOfFault(step));
  const hasRecordChangedSince = recordChangedAfter >= (turns[lastNeeded]?.at ?? 0);
  return hasRecordChangedSince ? turns : turns.slice(0, lastNeeded + 1);
}

/** Kills, expiries, faults and the first step of the clock weigh most. Further steps of the clock weigh less than any other turn. */
function weightOf(turn: Turn, turns: readonly Turn[], failure: FailureContext): number {
  const isFurtherTime = turn.step !== undefined && turns.find(({ step }) => step !== undefined) !== turn;
  if (isFurtherTime) return RELEVANCE.readOfAffectedRecord;
  if (turn.text !== undefined || turn.request?.fault) return RELEVANCE.decisive;
  return Math.max(RELEVANCE.relatedWrite, ...turn.calls.map((call) => failure.relevanceOf(call)));
}
