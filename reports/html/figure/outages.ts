/** Finds the times in a timeline at which a party is down, or cannot reach the log. A party may suffer both at once, and each ends by itself. */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { LOG_IS_BACK } from '../../../properties/results/timeline-steps.ts';

/** `from` and `to` are indexes of events. */
export interface OutageSpan {
  readonly party: number;
  readonly from: number;
  /** It is undefined if the outage lasts to the end. */
  to: number | undefined;
  readonly isCrash: boolean;
}

/** A restart and the return of the log have the same kind, so only their texts tell them apart. */
export function outageSpans({ events }: Timeline): readonly OutageSpan[] {
  const spans: OutageSpan[] = [];
  for (const [index, { kind, party, text }] of events.entries()) {
    if (kind !== 'crash' && kind !== 'outage' && kind !== 'restart') continue;
    const isCrash = kind === 'crash' || (kind === 'restart' && text !== LOG_IS_BACK);
    const open = spans.filter((span) => span.party === party && span.to === undefined);
    /** A tested program's timeline may have other words for the end of an outage. */
    const ended =
      open.find((span) => span.isCrash === isCrash) ?? (kind === 'restart' && isCrash ? open[0] : undefined);
    if (ended !== undefined) ended.to = index;
    if (kind !== 'restart') spans.push({ party, from: index, to: undefined, isCrash });
  }
  return spans;
}
