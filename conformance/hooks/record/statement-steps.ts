/**
 * Chooses the statements of a trace that belong to its orders, and makes steps of them. A transaction counts if one of these holds:
 *
 * - It has the key of an order of the trace.
 * - It has the account of such an order, or no name at all, and it has changed rows or met a fault. That covers deposits, clean-up jobs and the
 *   routines of a start.
 * - It has such an account or no name, and has read during a call what nothing reads between the calls. So polls drop out.
 *
 * A BEGIN joins the step of the statement after it, and a COMMIT that of the statement just before it.
 *
 * A *name* is a key or an account that occurs in a statement (`names.ts`), and `namedBy` says which of the two has led to its orders. A *shape* is a
 * statement without its values. An *opaque* statement goes to a store that does not speak SQL.
 */
import type { NamesOfOrders } from './names.ts';
import { type OwnedStatement, wasOpenAt, withOrdersAndCalls } from './owners.ts';
import {
  hasChangedRows,
  hasCommitted,
  type StatementRecord,
  type Transaction,
  timeAmongSteps,
  undoneIn,
} from './statements.ts';
import { orderOfEvent, type Trace } from './trace.ts';

export interface StatementStep {
  readonly type: 'statement';
  readonly at: number;
  readonly owned: OwnedStatement;
  readonly begin?: OwnedStatement | undefined;
  readonly commit?: OwnedStatement | undefined;
  /** The statement has changed rows, and its transaction has committed them. */
  readonly isLasting: boolean;
  /** The trace shows a rollback of the statement. */
  readonly isUndone: boolean;
  /** The statement has committed by itself, while its call had a transaction open on another connection. */
  readonly isBesideTransaction: boolean;
  readonly isOfTopUp: boolean;
}

/** Of the settings that a client sends, only these bear on what a transaction does. */
const SETTING_THAT_MATTERS = /\b(savepoint|rollback|isolation|xa)\b/i;

/** Of equal transactions that name no order and come between calls, this many of the latest are kept. */
const MOST_REPEATS = 2;

/** True if the statement has met a fault, or was paused (`wasHeld`). */
export const wasInterrupted = ({ fault, wasHeld }: StatementRecord): boolean => fault !== undefined || wasHeld === true;

const isIrrelevantSetting = ({ statement }: OwnedStatement): boolean =>
  statement.kind === 'other' && !SETTING_THAT_MATTERS.test(statement.shape);

const isBoundary = ({ statement: { kind } }: OwnedStatement): boolean =>
  kind === 'begin' || kind === 'commit' || kind === 'rollback';

function transactionsOf(trace: Trace, names: NamesOfOrders): readonly (readonly OwnedStatement[])[] {
  const { statements, calls, events, endedAt } = trace;
  const orders = new Set(events.map(orderOfEvent));
  const all = withOrdersAndCalls(statements, calls, names).filter((each) => !isIrrelevantSetting(each));
  const shapesOfPolls = new Set(
    all.flatMap(({ statement, namedBy, isDuringCall }) => (namedBy || isDuringCall ? [] : statement.shape)),
  );
  function belongsToTrace(transaction: readonly OwnedStatement[]): boolean {
    const [first] = transaction;
    if (first === undefined) return false;
    const namesOrder = transaction.some((each) => each.orders.some((order) => orders.has(order)));
    if (first.namedBy === 'key') return namesOrder;
    const { beganAt } = first.statement;
    const isInterrupted = transaction.some(({ statement }) => wasInterrupted(statement));
    /** Before its first call, an account is only opened, unless the suite has made a deposit to it. */
    const isAccountInUse =
      isInterrupted ||
      isOfTopUp(first, trace) ||
      calls.some((called) => first.orders.includes(called.order) && called.beganAt <= beganAt);
    const isOfTrace = first.namedBy === undefined ? beganAt <= endedAt : namesOrder && isAccountInUse;
    if (!isOfTrace) return false;
    if (isInterrupted) return true;
    /** A client of another store sends many housekeeping commands that look like writes. */
    if (first.statement.isOpaque && first.namedBy === undefined) return false;
    const isReadOfCall = (each: OwnedStatement): boolean =>
      each.isDuringCall && !isBoundary(each) && !shapesOfPolls.has(each.statement.shape);
    return transaction.some((each) => hasChangedRows(each.statement) || isReadOfCall(each));
  }
  return [...Map.groupBy(all, ({ statement }): Transaction => statement.transaction).values()].filter(belongsToTrace);
}

/** True if `ledger.deposit` was at work when the transaction began, and that has only an account, and no call can have begun it. */
function isOfTopUp({ namedBy, called, statement }: OwnedStatement, { events }: Trace): boolean {
  const { beganAt } = statement.transaction;
  const isDuringTopUp = events.some(
    (event) => event.type === 'note' && (event.topUpBeganAt ?? Infinity) <= beganAt && beganAt <= event.at,
  );
  return isDuringTopUp && namedBy === 'account' && (called === undefined || beganAt < called.beganAt);
}

function isBesideTransaction({ statement, called }: OwnedStatement, all: readonly OwnedStatement[]): boolean {
  const isOpenInCall = ({ called: sender, statement: { transaction } }: OwnedStatement): boolean =>
    sender === called && !transaction.isSingle && wasOpenAt(transaction, statement.beganAt);
  return called !== undefined && statement.transaction.isSingle && !statement.isOpaque && all.some(isOpenInCall);
}

/** `all` has the statements of all transactions of the trace. */
function stepsOfTransaction(
  transaction: readonly OwnedStatement[],
  all: readonly OwnedStatement[],
  trace: Trace,
): readonly StatementStep[] {
  const [first] = transaction;
  const isCommitted =
    first?.statement.transaction.isSingle === true || transaction.some(({ statement }) => hasCommitted(statement));
  const undone = undoneIn(transaction.map(({ statement }) => statement));
  const isPlainBegin = first?.statement.kind === 'begin' && !wasInterrupted(first.statement) && transaction.length > 1;
  return transaction.slice(isPlainBegin ? 1 : 0).map((owned, index) => ({
    type: 'statement',
    at: timeAmongSteps(owned.statement),
    owned: isOfTopUp(owned, trace) ? { ...owned, called: undefined } : owned,
    isOfTopUp: isOfTopUp(owned, trace),
    isBesideTransaction: isBesideTransaction(owned, all),
    begin: isPlainBegin && index === 0 ? first : undefined,
    isLasting: isCommitted && hasChangedRows(owned.statement) && !undone.includes(owned.statement),
    isUndone: undone.includes(owned.statement),
  }));
}

/** Drops all but the latest repeats of a background transaction, since a worker may write its heartbeat thousands of times while time is skipped. */
function withoutOlderRepeats(transactions: readonly (readonly OwnedStatement[])[]) {
  const isRoutine = ({ namedBy, isDuringCall, statement }: OwnedStatement): boolean =>
    namedBy === undefined && !isDuringCall && !wasInterrupted(statement);
  const routines = transactions.filter((transaction) => transaction.every(isRoutine));
  const byShapes = Map.groupBy(routines, (transaction) => transaction.map(({ statement }) => statement.shape).join());
  const older = new Set([...byShapes.values()].flatMap((repeats) => repeats.slice(0, -MOST_REPEATS)));
  return transactions.filter((transaction) => !older.has(transaction));
}

/** Returns the steps in no particular order. */
export function statementStepsOf(trace: Trace, names: NamesOfOrders): readonly StatementStep[] {
  const transactions = withoutOlderRepeats(transactionsOf(trace, names));
  const all = transactions.flat();
  return transactions.flatMap((transaction) => stepsOfTransaction(transaction, all, trace));
}

/** Returns the earlier step with the COMMIT of the later one, or undefined if the two must stay apart. */
export function joinedWithCommit(earlier: StatementStep, { owned }: StatementStep): StatementStep | undefined {
  const { statement } = owned;
  const isPlainCommit = hasCommitted(statement) && !wasInterrupted(statement) && /^\w+$/.test(statement.shape);
  const isSameTransaction = statement.transaction === earlier.owned.statement.transaction;
  return isPlainCommit && isSameTransaction ? { ...earlier, commit: owned } : undefined;
}
