/**
 * The times of events, and the steps of the clock. A call has four times: the program sends it (`sentAt`), the harness lets it
 * through (`timeOf`), it is carried out (`doneAt`), and its response comes (`endOf`). These serve only to order events.
 * The time that the program sees under `clock` is another matter: it advances in steps, each of which is a note in the history.
 */
import { durationAsText } from '../../../conformance/harness/effects-file/lengths.ts';
import { type CallEvent, CLOCK, type Event, type NoteEvent } from '../../../conformance/harness/events/events.ts';

/** An event without a time comes after all others. */
export const timeOf = ({ at }: Event): number => at ?? Number.MAX_VALUE;
export const sentAt = (call: CallEvent): number => call.sentAt ?? timeOf(call);
export const doneAt = (call: CallEvent): number => call.doneAt ?? timeOf(call);
export const endOf = (event: Event): number => (event.type === 'late' ? undefined : event.endedAt) ?? timeOf(event);

export const isClockStep = (event: Event): boolean => event.type === 'note' && event.passedMs !== undefined;

/** How much time the event lets pass; 0 unless it is a step of the clock. */
export const msPassedIn = (event: Event | undefined): number => (event?.type === 'note' ? (event.passedMs ?? 0) : 0);

/** The fault `time-passes` delays something here. The time that passes at the end of every run is no such delay. */
export const isDelay = (event: Event): boolean => event.type === 'note' && event.delayMs !== undefined;

/** Whether the call came while the fault `time-passes` was delaying something. The note of a delay has an `endedAt`. */
export const isDuringDelay = (call: CallEvent, events: readonly Event[]): boolean =>
  events.some((each) => each.type === 'note' && timeOf(each) < timeOf(call) && timeOf(call) < (each.endedAt ?? 0));

/** The name of the job that begins with this event. */
export const jobStartedBy = (event: Event | undefined): string | undefined =>
  event?.type === 'note' ? event.job : undefined;

/** Returns a text such as "1 minute passes" or "2 minutes pass". */
export function passingText(ms: number): string {
  const length = durationAsText(ms);
  return `${length} ${Number.parseFloat(length) === 1 ? 'passes' : 'pass'}`;
}

/** Makes the note for one step of the clock. `retold` is its text in the past tense, for explanations. */
export const clockStep = (passedMs: number): NoteEvent => ({
  type: 'note',
  kind: 'other',
  party: CLOCK,
  text: passingText(passedMs),
  retold: `${durationAsText(passedMs)} passed`,
  passedMs,
});
