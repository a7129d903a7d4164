/**
 * Tracks whether a trace shows the parties' accesses to the log. Several properties demand a read before an act, such
 * as a post. In a recorded trace a missing read proves nothing, because the trace may omit all reads. So the verdict on
 * such an act is deferred: if the trace later shows any read, it does not omit them, and the act was a violation.
 */
import type { Observation } from '../../model/observation.ts';
import type { TraceSource } from '../property.ts';
import { LOG_ANSWER_OBSERVATIONS } from './evidence.ts';
import { provesTraceCoversLog } from './known-log.ts';

export type ShownLogAccesses =
  | 'none yet'
  /** The trace shows how the register changes, but not who reads it, as a trace made from the log's table does. */
  | 'changes only'
  /** The trace has shown no access yet, although a party has done something that needs one. */
  | 'verdict deferred'
  /** An access that the trace does not show did not happen. */
  | 'all';

export function shownAccessesAfter(
  before: ShownLogAccesses,
  observation: Observation,
  traceSource: TraceSource,
): ShownLogAccesses {
  if (before === 'all' || !provesTraceCoversLog(observation, traceSource)) return before;
  if (traceSource !== 'recorder') return 'all';
  switch (observation.type) {
    case 'log.answered':
    case 'certificate.accepted':
      return 'all';
    case 'log.effective':
      return before === 'verdict deferred' ? before : 'changes only';
    default:
      return before;
  }
}

/**
 * This works like `shownAccessesAfter`, for the children's own accesses. A recorded trace with only the coordinator's accesses may come from the
 * coordinator's files, and so does not show what the children have read.
 */
export function shownChildAccessesAfter(
  before: ShownLogAccesses,
  observation: Observation,
  traceSource: TraceSource,
): ShownLogAccesses {
  const isAccess =
    observation.type === 'log.invoked' || (LOG_ANSWER_OBSERVATIONS as readonly string[]).includes(observation.type);
  const isOfOtherParty = traceSource === 'recorder' && isAccess && observation.role !== 'child';
  return isOfOtherParty ? before : shownAccessesAfter(before, observation, traceSource);
}

export const showsAllLogAccesses = (accesses: ShownLogAccesses): boolean => accesses === 'all';

/** Returns the state after a party has acted without the read that the act needs. */
export const deferVerdictOnMissingRead = (accesses: ShownLogAccesses): ShownLogAccesses =>
  showsAllLogAccesses(accesses) ? accesses : 'verdict deferred';

/** Returns whether the latest observation turns a deferred verdict into a violation. */
export const provesDeferredViolation = (before: ShownLogAccesses, after: ShownLogAccesses): boolean =>
  before === 'verdict deferred' && after === 'all';
