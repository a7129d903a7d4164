/**
 * This file numbers the four ways in which a party can access the decision log, and makes the observations of an access and of its reply.
 * A write is always a compare-and-swap (CAS) on the empty log.
 */
import type { ObservationBody } from '../../model/observation.ts';
import type { LogAccess, LogReply } from '../../model/outputs.ts';

export const READ = 0;
export const CAS_COMMIT = 1;
export const CAS_ABORT = 2;
/** The log refuses this write of COMMIT if the composite's handle has been revoked. */
export const CAS_COMMIT_GUARDED = 3;
export const ACCESSES = [READ, CAS_COMMIT, CAS_ABORT, CAS_COMMIT_GUARDED] as const;

/** Returns the number of an access: one of the four constants above. */
export function accessIndex(access: LogAccess): number {
  if (access.operation === 'read') return READ;
  if (access.value === 'ABORT') return CAS_ABORT;
  return access.guarded === true ? CAS_COMMIT_GUARDED : CAS_COMMIT;
}

/** Returns the value that an access writes, or undefined for a read. */
export function valueWrittenBy(access: number): 'COMMIT' | 'ABORT' | undefined {
  if (access === READ) return undefined;
  return access === CAS_ABORT ? 'ABORT' : 'COMMIT';
}

/** Returns the observation of a party that begins an access. */
export function observationOfLogRequest(access: number): ObservationBody {
  const value = valueWrittenBy(access);
  return value === undefined
    ? { type: 'log.invoked', operation: 'read' }
    : { type: 'log.invoked', operation: 'cas', value };
}

/** Returns the observation of a party that gets this reply to its access. */
export function observationOfLogReply(reply: LogReply, access: number): ObservationBody {
  const operation = access === READ ? 'read' : 'cas';
  const attempted = access === CAS_ABORT ? 'ABORT' : 'COMMIT';
  switch (reply) {
    case 'READ.EMPTY':
      return { type: 'log.answered', operation, outcome: 'value', value: 'EMPTY' };
    case 'READ.COMMIT':
      return { type: 'log.answered', operation, outcome: 'value', value: 'COMMIT' };
    case 'READ.ABORT':
      return { type: 'log.answered', operation, outcome: 'value', value: 'ABORT' };
    case 'CAS.won':
      return { type: 'log.answered', operation, outcome: 'won', value: attempted };
    case 'CAS.refused.COMMIT':
      return { type: 'log.answered', operation, outcome: 'refused', value: 'COMMIT' };
    case 'CAS.refused.ABORT':
      return { type: 'log.answered', operation, outcome: 'refused', value: 'ABORT' };
    case 'CAS.refused_no_value':
      return { type: 'log.answered', operation, outcome: 'refused_no_value' };
    case 'CAS.refused_handle':
      return { type: 'log.answered', operation, outcome: 'refused_handle' };
    case 'READ.unknown':
    case 'CAS.unknown':
      return { type: 'log.answered', operation, outcome: 'unknown' };
  }
}
