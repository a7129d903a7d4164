/**
 * Selects the observations that a delegator's report shows, and words two of them. It leaves out routine ones, such as a successful poll, the default card,
 * and an observation that only repeats an earlier one (`repeatsCrashOrRestart`). Nothing here affects a verdict.
 */

import { repeatsCrashOrRestart, type TraceFormat } from '../../../conformance/harness/runner/schedule-lines.ts';
import type { Observation, ObservationType } from '../../../model/observation.ts';

const HIDDEN: readonly ObservationType[] = ['obligation', 'delegator.idle', 'status.received', 'evidence.confirmed'];

function isShown(each: Observation, trace: readonly Observation[], index: number): boolean {
  if (repeatsCrashOrRestart(trace, index)) return false;
  if (each.type === 'card.sent') return each.detail !== 'as at first' || each.counts !== 'yes';
  if (each.type === 'call.answered')
    return each.outcome !== 'answer' || each.says !== undefined || each.call !== 'look';
  return !HIDDEN.includes(each.type);
}

function sentenceOf(each: Observation): string | undefined {
  if (each.type === 'cancel.sent') return 'is told to CANCEL the task';
  return each.type === 'writeoff.decided' ? 'writes the compensation off' : undefined;
}

export const DELEGATOR_TRACE_FORMAT: TraceFormat = { isShown, sentenceOf };
