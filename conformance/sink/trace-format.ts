/**
 * Says how a report prints the trace of a failed case: which observations it shows as steps, which get a special sentence, and which it marks as
 * wrong. `trial.ts` passes this format to the harness. It affects no verdict.
 */

import type { Observation } from '../../model/observation.ts';
import type { TraceFormat } from '../harness/runner/schedule-lines.ts';

/** The types that are always shown. `held` means that the child enters HOLD, and `dropped` that its reservation ends without a post. */
const SHOWN_TYPES: readonly Observation['type'][] = [
  'prepared',
  'rejected',
  'prepare.failed',
  'decision.received',
  'timer.fired',
  'log.effective',
  'log.answered',
  'held',
  'posted',
  'dropped',
  'revoked',
  'crashed',
  'restarted',
  'compensation.posted',
  'compensation.answered',
];

const writesCommit = (observation: Observation): boolean =>
  observation.type === 'log.invoked' && observation.operation === 'cas' && observation.value === 'COMMIT';

/** How many observations after a CAS are searched for its response. The calls of sibling children may lie between the two. */
const RESPONSE_WINDOW = 16;

/** Whether this is a CAS without a response: the log has rejected it as invalid, or the sink was killed first. */
function isUnanswered(observation: Observation, trace: readonly Observation[], index: number): boolean {
  if (observation.type !== 'log.invoked' || observation.operation !== 'cas') return false;
  return !trace
    .slice(index + 1, index + 1 + RESPONSE_WINDOW)
    .some((next) => next.type === 'log.answered' && next.operation === 'cas' && next.party === observation.party);
}

/**
 * Replaces the default sentences that would say more than was seen. For example, a sink may be in HOLD although the log can be
 * reached.
 */
function sentenceOf(observation: Observation): string | undefined {
  if (writesCommit(observation)) return 'tries to write COMMIT: the log refuses, a sink may only write ABORT';
  if (observation.type === 'log.invoked') return 'tries to write to the log: no valid reply arrives';
  if (observation.type === 'held') return 'enters HOLD';
  if (observation.type === 'log.answered' && observation.operation === 'read' && observation.value === undefined)
    return 'reads the log: the reply is lost or invalid';
  return undefined;
}

export const SINK_TRACE_FORMAT: TraceFormat = {
  isShown: (observation, trace, index) =>
    SHOWN_TYPES.includes(observation.type) || isUnanswered(observation, trace, index),
  sentenceOf,
  isWrong: writesCommit,
};
