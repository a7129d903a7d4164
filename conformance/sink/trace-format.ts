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

/**
 * How many observations may stand between a CAS and its answer, if several children of the composite are at the sink.
 */
const NEAR = 16;

/** A CAS that the log refuses as none of the contract, or that the sink did not live to hear of. */
function isUnanswered(each: Observation, trace: readonly Observation[], index: number): boolean {
  if (each.type !== 'log.invoked' || each.operation !== 'cas') return false;
  return !trace
    .slice(index + 1, index + 1 + NEAR)
    .some((next) => next.type === 'log.answered' && next.operation === 'cas' && next.party === each.party);
}

/**
 * A simulated party is in HOLD because it cannot reach the log. A sink may have other reasons, so only what was seen is
 * said.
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
