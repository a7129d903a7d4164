/** The calls of a timeline: which events answer one, and from when to when each access to the log was open. */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { earlier } from '../../../properties/results/timeline-steps.ts';

export interface Reply {
  /** The party that made the call. */
  readonly to: number;
  readonly isLost: boolean;
}

/** Indexes of the event that began an access to the log, and of the one that learned its outcome. */
export interface Access {
  readonly party: number;
  readonly from: number;
  readonly to: number;
}

export function replyOf({ events }: Timeline, index: number): Reply | undefined {
  const event = events[index];
  const call = events[earlier(index, event?.cause) ?? -1];
  if (event?.reply === undefined || call === undefined || call.party === event.party) return undefined;
  return { to: call.party, isLost: event.reply === 'lost' };
}

/** In the order of their ends. The answer follows from the call itself, or from what the call did at the log. */
export function accessesOf({ events, parties }: Timeline): readonly Access[] {
  return events.flatMap(({ party, cause, with: other }, to): readonly Access[] => {
    if (parties[other ?? -1]?.role !== 'log') return [];
    const before = earlier(to, cause) ?? -1;
    const from = events[before]?.party === other ? (earlier(before, events[before]?.cause) ?? -1) : before;
    const call = events[from];
    return call?.party === party && call.kind === 'log' && call.with === undefined ? [{ party, from, to }] : [];
  });
}
