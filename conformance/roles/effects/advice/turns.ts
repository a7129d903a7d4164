/** Puts a stretch of a run into words, turn by turn: "pay ran …; then the program was killed; then pay#2 read …". */
import {
  type CallEvent,
  type Event,
  isCrash,
  isRestart,
  NO_REPLY,
  type NoteEvent,
  PROGRAM,
} from '../history/events.ts';
import type { Lane } from '../history/lanes.ts';
import { endOf, isClockStep, sentAt, timeOf } from '../history/time.ts';
import { changeText, type FailureContext, WEIGHT } from './failure-context.ts';

const MAX_TURNS = 6;

/** What one lane does before another does anything, or something that happens to all. */
interface Turn {
  readonly lane?: Lane;
  readonly calls: CallEvent[];
  /** The lane's request, if its response comes in this turn. */
  request?: CallEvent;
  /** Of a turn without a lane. */
  readonly text?: string;
  readonly isTime?: boolean;
}

/** The turns between two times that tell most, in their order. The last turn is always among them. */
export function describeTurns(failure: FailureContext, from: number, to = Infinity): string {
  const turns = withoutFailedRetries(turnsBetween(failure, from, to));
  const [last, ...earlier] = turns.toReversed();
  const heaviestFirst = earlier.sort((a, b) => weightOf(b, turns, failure) - weightOf(a, turns, failure));
  const chosen = [last, ...heaviestFirst].slice(0, MAX_TURNS);
  return turns
    .filter((turn) => chosen.includes(turn))
    .map(({ lane, calls, request, text }) =>
      lane === undefined ? text : `${failure.name(lane)} ${failure.describeAll(calls, request)}`,
    )
    .join('; then ');
}

/** A request has its place where its response comes. */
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
      if (changes !== '') turns.push({ calls: [], text: `${changes} at ${event.call.to}` });
    } else if (event.type === 'note') {
      const text = noteText(event, failure);
      if (text !== undefined) turns.push({ calls: [], text, isTime: isClockStep(event) });
    } else addCall(event, turns, failure);
  }
  return turns;
}

function addCall(call: CallEvent, turns: Turn[], failure: FailureContext): void {
  const isRequest = call.to === PROGRAM;
  if (!isRequest && (failure.weightOf(call) === WEIGHT.nothing || failure.isPoll(call))) return;
  const lane = failure.laneOf(call);
  const last = turns.at(-1);
  const turn: Turn = last?.lane === lane ? last : { lane, calls: [] };
  if (turn !== last) turns.push(turn);
  if (isRequest) turn.request = call;
  else turn.calls.push(call);
}

/** Undefined if the note says nothing about a cause. */
function noteText(note: NoteEvent, failure: FailureContext): string | undefined {
  if (isClockStep(note)) return `${note.retold}${whileText(note, failure)}`;
  if (note.job === undefined) return note.retold;
  /** A job that makes calls has a turn of its own. */
  const next = failure.events[failure.events.indexOf(note) + 1];
  return next?.type === 'call' && next.from === PROGRAM ? undefined : `job ${note.job} ran`;
}

/** What the program did while the clock took this step. A call of a start that was killed waits for nothing. */
function whileText(step: NoteEvent, failure: FailureContext): string {
  const earlier = failure.events.filter((event) => timeOf(event) < timeOf(step));
  const lastCrash = earlier.findLast(isCrash);
  if (lastCrash !== undefined && !earlier.slice(earlier.indexOf(lastCrash)).some(isRestart))
    return ` while the ${lastCrash.type === 'note' ? lastCrash.party : PROGRAM} was down`;
  const aliveSince = lastCrash === undefined ? -Infinity : timeOf(lastCrash);
  const isOpen = (call: CallEvent) =>
    aliveSince < sentAt(call) && sentAt(call) < timeOf(step) && timeOf(step) < endOf(call);
  const held = failure.calls.find((call) => isOpen(call) && (call.isStatement || call.reply !== ''));
  return held === undefined ? '' : ` while ${failure.name(failure.laneOf(held))} waited at ${failure.quote(held)}`;
}

/** Of requests that failed in the same way, only the first is told. */
function withoutFailedRetries(turns: readonly Turn[]): readonly Turn[] {
  const shapeOf = ({ request, calls, text }: Turn) =>
    JSON.stringify([text, [request, ...calls].map((call) => [call?.label, call?.reply])]);
  const isFirstOfItsShape = (turn: Turn) => turns.find((each) => shapeOf(each) === shapeOf(turn)) === turn;
  return turns.filter((turn) => turn.request === undefined || turn.request.outcome === 'ok' || isFirstOfItsShape(turn));
}

/** Kills, expiries, faults and the first passing of time weigh most, and further time least. */
function weightOf(turn: Turn, turns: readonly Turn[], failure: FailureContext): number {
  const isFurtherTime = turn.isTime === true && turns.find(({ isTime }) => isTime) !== turn;
  if (isFurtherTime) return WEIGHT.readOfHarmed;
  if (turn.text !== undefined || turn.request?.fault) return WEIGHT.decisive;
  return Math.max(WEIGHT.relatedWrite, ...turn.calls.map((call) => failure.weightOf(call)));
}
