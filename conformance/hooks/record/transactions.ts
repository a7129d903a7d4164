/**
 * What the SQL transactions of a trial say about the cause of a violation, as pure functions. They never fail hooks by themselves.
 *
 * For example, `reserve` returns "refused", and gives its connection back to the pool without ROLLBACK. A later `release` gets that
 * connection, and its write is never committed. The balance is then wrong after `release`, but `reserve` is the hook to repair.
 */

import { hookFor } from '../../kit/sink/hooks.ts';
import type { CallRecord, Order } from './facts.ts';
import type { Trace } from './trace.ts';
import { callText, type Violation } from './violation.ts';

/** All times are in ms of real time. */
export interface StatementRecord {
  readonly beganAt: number;
  readonly endedAt?: number;
  /** `lock` is a locking read, or the call of a function such as `pg_advisory_xact_lock`. */
  readonly kind: 'begin' | 'read' | 'lock' | 'update' | 'write' | 'other';
  /** The tables that the statement names. */
  readonly tables: readonly string[];
  readonly hasFailed?: boolean;
}

export interface TransactionRecord {
  readonly beganAt: number;
  /** The statements, without the COMMIT or ROLLBACK. */
  readonly statements: readonly StatementRecord[];
  /** When its COMMIT or ROLLBACK has arrived, or its connection has closed. */
  readonly endedAt?: number;
}

/** A transaction that is open so long after a response does not merely wait for a COMMIT that the hook has not awaited. */
const LEFT_OPEN_MS = 250;

const wasOpenAt = ({ beganAt, endedAt = Infinity }: Pick<CallRecord, 'beganAt' | 'endedAt'>, time: number): boolean =>
  beganAt <= time && time <= endedAt;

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
function canExplain({ statements, endedAt }: TransactionRecord, responseAt: number, now: number): boolean {
  const own = statements.filter(({ beganAt }) => beganAt <= responseAt);
  const later = statements.filter(({ beganAt }) => beganAt > responseAt);
  const isWrite = ({ kind }: StatementRecord): boolean => kind === 'write' || kind === 'update';
  const hasFailed = own.some((statement) => statement.hasFailed);
  /** A further BEGIN shows that another call has got the connection. */
  const isTakenOver = later.some(({ kind }) => kind === 'begin');
  if (endedAt !== undefined) return isTakenOver && (hasFailed || own.some(isWrite));
  const holdsLocks = statements.some((statement) => isWrite(statement) || statement.kind === 'lock');
  /** A statement without a response may be that of a job which the suite is holding. */
  const isIdle = statements.every((statement) => statement.endedAt !== undefined);
  return isIdle && (hasFailed || holdsLocks) && (isTakenOver || now - responseAt > LEFT_OPEN_MS);
}

/** Returns the violation to report in place of `found`, if a transaction that a call has left open can explain what was seen. */
export function transactionLeftOpen(
  found: Violation,
  order: Order | undefined,
  { calls }: Trace,
  transactions: readonly TransactionRecord[],
  now: number,
): Violation | undefined {
  const orderBeganAt = calls.find((called) => called.order === order)?.beganAt ?? now;
  for (const transaction of transactions.filter(({ endedAt = Infinity }) => endedAt >= orderBeganAt)) {
    const called = callThatHasLeft(transaction, calls);
    if (called?.endedAt === undefined || !canExplain(transaction, called.endedAt, now)) continue;
    const response = called.thrown === undefined ? `returned "${called.outcome}"` : 'threw';
    const saw = `${callText(called)} ${response}, and left its transaction open. ${found.saw}`;
    return { hook: hookFor(called.hook, called.order.call), code: 'hooks/transaction-left-open', saw };
  }
  return undefined;
}

/** Whether the transaction takes a lock, and updates no table that it has read without one. A lock without a table covers every table. */
function locksWhatItUpdates({ statements }: TransactionRecord): boolean {
  const locked = new Set<string>();
  const readWithoutLock = new Set<string>();
  let isAllLocked = false;
  for (const { kind, tables } of statements) {
    if (kind === 'update' && tables.some((table) => readWithoutLock.has(table))) return false;
    isAllLocked ||= kind === 'lock' && tables.length === 0;
    for (const table of tables) {
      if (kind === 'lock') locked.add(table);
      if (kind === 'read' && !isAllLocked && !locked.has(table)) readWithoutLock.add(table);
    }
  }
  return isAllLocked || locked.size > 0;
}

/** True if the calls for this order have met concurrent calls, and all transactions of those moments have locked what they update. */
export function haveRivalsLocked(
  { calls }: Trace,
  order: Order | undefined,
  transactions: readonly TransactionRecord[],
): boolean {
  const raced = calls.filter((called) => called.order === order && called.overlaps.length > 0);
  const racing = raced.flatMap((called) => [called, ...called.overlaps]);
  const ofRace = transactions.filter(({ beganAt }) => racing.some((called) => wasOpenAt(called, beganAt)));
  return ofRace.length > 0 && ofRace.every(locksWhatItUpdates);
}
