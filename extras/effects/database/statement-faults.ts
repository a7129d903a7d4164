/**
 * Lists the faults that can make a difference at a statement, for `statement-messages.ts`. `kill-after` and `reply-lost` come after the server has
 * run the statement. `request-lost` and `error-before` keep the statement from the server. `serialization-failure` is a conflict that aborts the
 * transaction. `kill-before` is added by the caller, for background jobs only.
 */
import type { Kind } from '../../../conformance/harness/stores/statements.ts';

export type StatementFault =
  'kill-after' | 'reply-lost' | 'serialization-failure' | 'kill-before' | 'request-lost' | 'error-before';

/** Whether the writes of a statement outlast a crash. */
export const isDurable = (kind: Kind, isInTransaction: boolean): boolean =>
  kind === 'commit' || (kind === 'write' && !isInTransaction);

/**
 * `isPruned` leaves out the faults that add nothing. A kill or a lost response after a statement that is not durable leaves the
 * database as the same fault at the point before does. A conflict at a read is left out too.
 */
export function faultsAtStatement(kind: Kind, isInTransaction: boolean, isPruned: boolean): readonly StatementFault[] {
  const mayConflict = isInTransaction && (kind !== 'read' || !isPruned);
  return [
    ...(isDurable(kind, isInTransaction) || !isPruned ? (['kill-after', 'reply-lost'] as const) : []),
    ...(mayConflict ? (['serialization-failure'] as const) : []),
    ...(isDurable(kind, isInTransaction) ? (['request-lost', 'error-before'] as const) : []),
  ];
}
