/**
 * What the SQL transactions of a trial say about the cause of a violation, as pure functions. They never fail hooks by themselves.
 *
 * For example, `reserve` returns "refused", and gives its connection back to the pool without ROLLBACK. A later `release` gets that
 * connection, and its write is never committed. The balance is then wrong after `release`, but `reserve` is the hook to repair.
 */

import { hookFor } from '../../kit/sink/hooks.ts';
import type { CallRecord, Order } from './facts.ts';
import { wasOpenAt } from './owners.ts';
import { hasFailed, isWrite, type StatementRecord, type Transaction } from './statements.ts';
import type { Trace } from './trace.ts';
import { callText, type HookViolation } from './violation.ts';

/** A transaction with its statements so far. */
interface TransactionRecord extends Transaction {
  readonly statements: readonly StatementRecord[];
}

/** A transaction that is open this long after a response does not merely wait for a COMMIT that the hook has not awaited. */
const LEFT_OPEN_MS = 250;

/** Returns the call that has begun the transaction, if that call has responded while the transaction was open and idle. */
function callThatHasLeft(transaction: TransactionRecord, calls: readonly CallRecord[]): CallRecord | undefined {
  const { beganAt, statements } = transaction;
  const candidates = calls.filter((called) => wasOpenAt(called, beganAt));
  const hasLeft = ({ endedAt: responseAt, wasKilled, hasTimedOut }: CallRecord): boolean => {
    if (responseAt === undefined || wasKilled || hasTimedOut || !wasOpenAt(transaction, responseAt)) return false;
    /** If the transaction goes on while a concurrent call is at work, it is the transaction of that call. */
    const belongsToOther = (statement: StatementRecord): boolean =>
      statement.beganAt > responseAt && candidates.some((other) => wasOpenAt(other, statement.beganAt));
    return !statements.some((statement) => wasOpenAt(statement, responseAt) || belongsToOther(statement));
  };
  return candidates.filter(hasLeft).sort((one, other) => (one.endedAt ?? 0) - (other.endedAt ?? 0))[0];
}

/**
 * Whether a transaction that was open at a response can explain a violation. One that has only read cannot, and neither can one that a job
 * or an unawaited COMMIT has ended soon afterwards.
 */
function canExplain(
  { statements, endedAt }: TransactionRecord,
  responseAt: number,
  calls: readonly CallRecord[],
  now: number,
): boolean {
  const own = statements.filter(({ beganAt }) => beganAt <= responseAt);
  const later = statements.filter(({ beganAt }) => beganAt > responseAt);
  const hasError = own.some(hasFailed);
  const isOfLaterCall = ({ kind, beganAt }: StatementRecord): boolean =>
    kind !== 'commit' &&
    kind !== 'rollback' &&
    calls.some((each) => each.beganAt > responseAt && wasOpenAt(each, beganAt));
  /** A further BEGIN shows that another call has got the connection. A client without autocommit sends none, and that call's first statement shows it. */
  const isTakenOver = own[0]?.kind === 'begin' ? later.some(({ kind }) => kind === 'begin') : later.some(isOfLaterCall);
  if (endedAt !== undefined) return isTakenOver && (hasError || own.some(isWrite));
  const holdsLocks = statements.some((statement) => isWrite(statement) || statement.kind === 'lock');
  /** A statement without a response may be that of a job which the suite has paused. */
  const isIdle = statements.every((statement) => statement.endedAt !== undefined);
  return isIdle && (hasError || holdsLocks) && (isTakenOver || now - responseAt > LEFT_OPEN_MS);
}

/**
 * A transaction `isSingle` if it has no BEGIN, and so commits by itself. This returns the violation to report in place of `found`, if a transaction that a call
 * has left open can explain what was seen.
 */
export function transactionLeftOpen(
  found: HookViolation,
  order: Order | undefined,
  { calls }: Trace,
  statements: readonly StatementRecord[],
  now: number,
): HookViolation | undefined {
  const transactions = [...Map.groupBy(statements, ({ transaction }) => transaction)]
    .filter(([{ isSingle }]) => !isSingle)
    .map(([transaction, own]): TransactionRecord => ({ ...transaction, statements: own }));
  const orderBeganAt = calls.find((called) => called.order === order)?.beganAt ?? now;
  for (const transaction of transactions.filter(({ endedAt = Infinity }) => endedAt >= orderBeganAt)) {
    const called = callThatHasLeft(transaction, calls);
    if (called?.endedAt === undefined || !canExplain(transaction, called.endedAt, calls, now)) continue;
    const response = called.thrown === undefined ? `returned "${called.outcome}"` : 'threw';
    const saw = `${callText(called)} ${response}, and left its transaction open. ${found.saw}`;
    return { hook: hookFor(called.hook, called.order.call), code: 'hooks/transaction-left-open', saw };
  }
  return undefined;
}
