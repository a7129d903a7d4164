/** Which observations of a sink's trace a report shows as steps. */

import type { Observation } from '../../model/observation.ts';
import type { TraceFormat } from '../harness/runner/schedule-lines.ts';

const SHOWN: readonly Observation['type'][] = [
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

const writesCommit = (each: Observation): boolean =>
  each.type === 'log.invoked' && each.operation === 'cas' && each.value === 'COMMIT';

/** How far after a CAS its response is looked for. The calls of sibling children may stand between the two. */
const NEAR = 16;

/** A CAS without a response: the log has rejected it as invalid, or the sink was killed first. */
function isUnanswered(each: Observation, trace: readonly Observation[], index: number): boolean {
  if (each.type !== 'log.invoked' || each.operation !== 'cas') return false;
  return !trace
    .slice(index + 1, index + 1 + NEAR)
    .some((next) => next.type === 'log.answered' && next.operation === 'cas' && next.party === each.party);
}

/**
 * Replaces the default sentences that would say more than was seen. For example, a sink may be in HOLD although the log can be
 * reached.
 */
function sentenceOf(each: Observation): string | undefined {
  if (writesCommit(each)) return 'tries to write COMMIT: the log refuses, a sink may only write ABORT';
  if (each.type === 'log.invoked') return 'tries to write to the log: no valid reply arrives';
  if (each.type === 'held') return 'enters HOLD';
  if (each.type === 'log.answered' && each.operation === 'read' && each.value === undefined)
    return 'reads the log: the reply is lost or invalid';
  return undefined;
}

export const SINK_TRACE_FORMAT: TraceFormat = {
  isShown: (each, trace, index) => SHOWN.includes(each.type) || isUnanswered(each, trace, index),
  sentenceOf,
  isWrong: writesCommit,
};
