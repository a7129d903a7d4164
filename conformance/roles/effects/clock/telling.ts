/** Time in the story of a run. */
import { callsIn, type Event } from '../verdict/events.ts';
import { lengthText, SECOND } from './lengths.ts';

export const passingText = (ms: number): string =>
  `${lengthText(ms)} ${/^1 /.test(lengthText(ms)) ? 'passes' : 'pass'}`;

export const timeNote = (passedMs: number): Event => ({
  type: 'note',
  kind: 'other',
  party: 'clock',
  text: passingText(passedMs),
  passedMs,
});

export const passedIn = (event: Event | undefined): number => (event?.type === 'note' ? (event.passedMs ?? 0) : 0);

/** Without the `idle` events, the many steps of the clock between two others are one. */
export function withTimeJoined(events: readonly Event[], idle: ReadonlySet<Event>): readonly Event[] {
  const told: Event[] = [];
  const isAnswerBefore = ({ at = 0 }: Event) =>
    callsIn(told).some(({ endedAt = 0 }) => (told.at(-1)?.at ?? 0) < endedAt && endedAt < at);
  for (const event of events.filter((each) => !idle.has(each))) {
    /** The note of an expiry says more than the change that follows it. */
    const last = told.at(-1);
    if (event.type === 'late' && last?.type === 'note' && last.text.endsWith(' expire')) continue;
    const isJoined = passedIn(event) > 0 && passedIn(told.at(-1)) > 0 && !isAnswerBefore(event);
    told.push(isJoined ? { ...event, ...timeNote(passedIn(told.pop()) + passedIn(event)) } : event);
  }
  if (passedIn(told.at(-1)) > 0) told.pop();
  return told.filter((event) => passedIn(event) === 0 || passedIn(event) >= SECOND);
}
