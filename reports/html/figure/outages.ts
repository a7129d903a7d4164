/** Finds the times in a timeline at which a party is down, or cannot reach the log. A party may suffer both at once, and each ends by itself. */
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';

/** `from` and `to` are indexes of events. */
export interface OutageSpan {
  readonly party: number;
  readonly from: number;
  /** It is undefined if the outage lasts to the end. */
  to: number | undefined;
  readonly isCrash: boolean;
}

const changesOwnState = ({ party, states = [] }: TimelineEvent): boolean => states.some(([each]) => each === party);

/** A restart and the return of the log have the same kind. If a crash has changed the state of its party, then only the restart changes that state again. */
export function outageSpans({ events }: Timeline): readonly OutageSpan[] {
  const spans: OutageSpan[] = [];
  for (const [index, event] of events.entries()) {
    const { kind, party } = event;
    if (kind !== 'crash' && kind !== 'outage' && kind !== 'restart') continue;
    const open = spans.filter((span) => span.party === party && span.to === undefined);
    const fitsRestart = ({ from }: OutageSpan) => changesOwnState(events[from] ?? event) === changesOwnState(event);
    const isCrash = kind === 'crash';
    const ofRestart = open.findLast(fitsRestart) ?? (changesOwnState(event) ? open.at(-1) : undefined);
    const ended = kind === 'restart' ? ofRestart : open.find((span) => span.isCrash === isCrash);
    if (ended !== undefined) ended.to = index;
    if (kind !== 'restart') spans.push({ party, from: index, to: undefined, isCrash });
  }
  return spans;
}
