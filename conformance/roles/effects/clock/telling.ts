/** Time in the story of a run. */
import type { Event } from '../verdict/events.ts';
import { lengthText, SECOND } from './lengths.ts';

export function timeNote(passedMs: number): Event {
  const length = lengthText(passedMs);
  return {
    type: 'note',
    kind: 'other',
    party: 'clock',
    text: `${length} ${/^1 /.test(length) ? 'passes' : 'pass'}`,
    passedMs,
  };
}

export const passedIn = (event: Event | undefined): number => (event?.type === 'note' ? (event.passedMs ?? 0) : 0);

/** Without the `idle` events, the many steps of the clock between two others are one. */
export function withTimeJoined(events: readonly Event[], idle: ReadonlySet<Event>): readonly Event[] {
  const told: Event[] = [];
  for (const event of events.filter((each) => !idle.has(each))) {
    const isJoined = passedIn(event) > 0 && passedIn(told.at(-1)) > 0;
    told.push(isJoined ? timeNote(passedIn(told.pop()) + passedIn(event)) : event);
  }
  return told.filter((event) => passedIn(event) === 0 || passedIn(event) >= SECOND);
}
