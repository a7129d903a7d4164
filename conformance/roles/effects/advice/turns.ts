/** A stretch of a run in words: who did what, in turn. */
import { type CallEvent, changesIn, type Event, NO_REPLY, PROGRAM } from '../verdict/events.ts';
import { endOf, isCrash, isTimePassing, jobIn, type Lane, sentAt, timeOf } from '../verdict/lanes.ts';
import { becameOf, type Scene } from './scene.ts';

const MAX_TURNS = 6;

/** Undefined if the note says nothing about a cause. */
function noteText(scene: Scene, note: Event & { type: 'note' }): string | undefined {
  const { party, text } = note;
  const next = scene.events[scene.events.indexOf(note) + 1];
  if (jobIn(note) !== undefined)
    return next?.type === 'call' && next.from === PROGRAM ? undefined : `job ${note.job} ran`;
  if (text.endsWith(' expire')) return `${party} ${text.replace(/^lets/, 'let')}`;
  if (isTimePassing(note)) {
    const held = scene.calls.find(
      (call) => sentAt(call) < timeOf(note) && timeOf(note) < endOf(call) && (call.isStatement || call.reply !== ''),
    );
    return `${text.replace(/pass(es)?$/, 'passed')}${held ? ` while ${scene.name(scene.laneOf(held))} waited at ${scene.call(held)}` : ''}`;
  }
  return isCrash(note) || text.includes(', which means ')
    ? `the ${party} ${text.replace(/^is /, 'was ').replace(/; stderr.*/s, '')}`
    : undefined;
}

/** What one party does before another does anything, or something that happens to all. */
interface Turn {
  readonly lane?: Lane;
  readonly calls: CallEvent[];
  answered?: CallEvent;
  readonly text?: string;
  readonly isTime?: boolean;
}

/** The turns that say most, in their order. */
export function turnsOf(scene: Scene, from: number, to = Infinity): string {
  const turns: Turn[] = [];
  const momentOf = (event: Event) =>
    event.type === 'call' && event.to === PROGRAM && event.reply !== NO_REPLY ? endOf(event) : timeOf(event);
  for (const event of scene.events
    .filter((each) => timeOf(each) >= from && momentOf(each) <= to)
    .toSorted((a, b) => momentOf(a) - momentOf(b))) {
    if (event.type === 'late' && event.changes.length > 0)
      turns.push({ calls: [], text: `${changesIn(event).map(becameOf).join(' and ')} at ${event.call.to}` });
    const text = event.type === 'note' ? noteText(scene, event) : undefined;
    if (text !== undefined) turns.push({ calls: [], text, isTime: isTimePassing(event) });
    if (event.type !== 'call') continue;
    const [lane, isRequest] = [scene.laneOf(event), event.to === PROGRAM];
    if (!isRequest && (scene.weightOf(event) === 0 || scene.isPoll(event))) continue;
    const last = turns.at(-1);
    const turn: Turn = last?.lane === lane ? last : { lane, calls: [] };
    if (turn !== last) turns.push(turn);
    if (isRequest) turn.answered = event;
    else turn.calls.push(event);
  }
  const shapeOf = ({ answered, calls, text }: Turn) =>
    JSON.stringify([text, [answered, ...calls].map((each) => [each?.label, each?.reply])]);
  const weightOf = (turn: Turn) =>
    Math.max(
      turn.isTime && turns.find(({ isTime }) => isTime) !== turn
        ? 3
        : turn.text !== undefined || turn.answered?.fault
          ? 6
          : 4,
      ...turn.calls.map((call) => scene.weightOf(call)),
    );
  const isRetry = (turn: Turn) =>
    turn.answered && turn.answered.heard !== 'ok' && turns.find((each) => shapeOf(each) === shapeOf(turn)) !== turn;
  const [last, ...others] = turns.filter((turn) => !isRetry(turn)).reverse();
  const told = [last, ...others.sort((a, b) => weightOf(b) - weightOf(a))].slice(0, MAX_TURNS);
  return turns
    .filter((turn) => told.includes(turn))
    .map(({ lane, calls, answered, text }) =>
      lane === undefined ? text : `${scene.name(lane)} ${scene.deeds(calls, answered)}`,
    )
    .join('; then ');
}
