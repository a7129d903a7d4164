/** The arrows of a coordinator's diagram. The played children record no arrival of a call, so the trace has none. */

import { withoutTrialName } from '../../../../conformance/harness/runner/schedule-lines.ts';
import { childOf, type Observation } from '../../../../model/observation.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';

/** `lost`: `seq` of the calls that never arrived. */
export function withArrows(
  timeline: Timeline,
  trace: readonly Observation[],
  lost: ReadonlySet<number> = new Set(),
): Timeline {
  const names = timeline.parties.map(({ name }) => name);
  const laneOf = (each: Observation): number =>
    names.findIndex(
      (name) => name === childOf(each) || name === `${childOf(each)} in ${withoutTrialName(each.composite)}`,
    );
  /** By composite, the coordinator's write that has no answer yet; by composite and child, its last compensating act. */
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
        if (laneOf(each) < 0) return event;
        return {
          ...event,
          with: laneOf(each),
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
