/**
 * Adds the arrows to the sequence diagram of a failed coordinator trial; trial.ts calls it. The simulated children record no arrival of a call, so the general
 * timeline cannot pair messages. This file sets each event's `with` (the index of the other party) or `cause` (the index of the event that it answers).
 */

import { withoutTrialName } from '../../../../conformance/harness/runner/schedule-lines.ts';
import { childOf, type Observation } from '../../../../model/observation.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';

/** `lost` has the trace indexes (`seq`) of the calls that never arrived. */
export function withArrows(
  timeline: Timeline,
  trace: readonly Observation[],
  lost: ReadonlySet<number> = new Set(),
): Timeline {
  const names = timeline.parties.map(({ name }) => name);
  const partyIndexOf = (each: Observation): number =>
    names.findIndex(
      (name) => name === childOf(each) || name === `${childOf(each)} in ${withoutTrialName(each.composite)}`,
    );
  /** The events that await a response: for a composite its CAS, and for a composite and child its last compensation. */
  const open = new Map<string, { readonly index: number; readonly value?: string | undefined }>();
  const events = timeline.events.map((event, index): TimelineEvent => {
    const each = trace[event.seq];
    if (each === undefined || event.isOfAll === true) return event;
    const about = `${each.composite} ${childOf(each) ?? ''}`;
    const call = open.get(about);
    switch (each.type) {
      case 'prepare.sent':
      case 'decision.sent':
      case 'vote.received':
        if (partyIndexOf(each) < 0) return event;
        return {
          ...event,
          with: partyIndexOf(each),
          ...(lost.has(each.seq) && { text: `${event.text}, which never arrives`, isLost: true }),
        };
      case 'compensation.issued':
        open.set(about, { index });
        return event;
      case 'compensation.answered':
        return call === undefined ? event : { ...event, cause: call.index };
      case 'log.invoked':
        if (each.operation === 'cas') open.set(about, { index, value: each.value });
        return event;
      case 'log.answered':
        open.delete(about);
        return event;
      case 'log.effective':
        return call?.value === each.value && !isRefused(trace, each) ? { ...event, cause: call.index } : event;
      default:
        return event;
    }
  });
  return { ...timeline, events };
}

/** Whether the coordinator's write is refused next: then the same value came from another writer. */
function isRefused(trace: readonly Observation[], { seq, composite }: Observation): boolean {
  const answer = trace.slice(seq).find((each) => each.type === 'log.answered' && each.composite === composite);
  return answer?.type === 'log.answered' && answer.outcome.startsWith('refused');
}
