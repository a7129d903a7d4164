/**
 * The author of a protocol may give its parties names, such as "bank", which this file puts into the texts of a report. Traces and failure
 * files keep "coordinator" and "participant 1", so a stored failure still replays after a party is renamed.
 */
import type { Timeline } from './results/timeline.ts';

/** This maps a party's name in the trace to the name that the author has given it. */
export type PartyNames = Readonly<Record<string, string>>;

/** An author's own sentence may speak of "the coordinator", and stays as it is. */
const PARTY = /\bparticipant \d\b|(?<!\b(?:[Tt]he|[Aa]) )\bcoordinator\b/g;

export const withNames = (text: string, names: PartyNames | undefined): string =>
  names === undefined ? text : text.replace(PARTY, (party) => names[party] ?? party);

export function namedTimeline(timeline: Timeline, names: PartyNames | undefined): Timeline {
  if (names === undefined) return timeline;
  return {
    ...timeline,
    parties: timeline.parties.map((party) => ({ ...party, name: withNames(party.name, names) })),
    events: timeline.events.map((event) => ({ ...event, text: withNames(event.text, names) })),
  };
}
