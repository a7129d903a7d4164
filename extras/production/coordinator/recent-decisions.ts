/**
 * Finds a log that was restored from a backup, and so has kept its identity but lost decisions. Only the coordinator may write COMMIT, so it writes each lost
 * decision back, before a sink can take the empty register for a reason to abort. A composite is NON_EFFECTIVE until it is decided, and `registerId` is the
 * identity of a log.
 */
import type { DecisionLog } from '../../../conformance/kit/contract/decision-log.ts';
import type { Decision } from '../../../model/names.ts';
import type { Join } from './ports.ts';

/** A start checks this many of the newest decisions, besides those of unfinished composites. A backup lacks only the newest part of the log. */
const CHECKED_DECISIONS = 10_000;

/** Returns the stored composites whose decisions are to be checked, the latest first. */
export function recentlyDecided(joins: readonly Join[]): readonly Join[] {
  const decided = joins.filter(({ outcome }) => outcome.state !== 'NON_EFFECTIVE');
  return decided
    .sort((a, b) => (b.since ?? 0) - (a.since ?? 0))
    .filter(({ isDone }, index) => !isDone || index < CHECKED_DECISIONS);
}

export interface Loss {
  readonly message: string;
  /** The log has the opposite decision, which a sink may have obeyed. */
  readonly isSplit: boolean;
}

/**
 * Writes a lost decision back, and returns what was lost, if anything. It throws if the log does not respond. A log with another identity is left alone, since
 * it misleads no sink.
 */
export async function restoreDecision(log: DecisionLog, name: string, join: Join): Promise<Loss | undefined> {
  const { compositeId, compositeDigest } = join.composite;
  const register = { compositeId, compositeDigest };
  const decision: Decision = join.outcome.state === 'ABORTED' ? 'ABORT' : 'COMMIT';
  const found = await log.read(register);
  const identity = log.identity ?? found.registerId ?? join.registerId;
  if (found.value === decision || (join.registerId !== undefined && identity !== join.registerId)) return undefined;
  if (found.value === 'EMPTY') await log.write(register, decision, { name, role: 'coordinator' });
  const { value } = await log.read(register);
  if (value === 'EMPTY') throw new Error('the log has refused a write, and is empty');
  const isSplit = value !== decision;
  const state = isSplit ? `now says ${value}` : 'has it again now';
  return {
    message: `the log had lost the decision ${decision}, as after a restore from a backup, and ${state}`,
    isSplit,
  };
}
