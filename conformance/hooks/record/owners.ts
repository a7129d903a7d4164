/**
 * Finds the orders and the call that a statement belongs to. A statement belongs to the orders whose keys it has, or else to those whose
 * keys its transaction has. Without any key, the accounts count in the same way. Of the calls for those orders, it belongs to the one that
 * was at work. For example, `reserve` is paused before its UPDATE, while a `release` of the same key runs:
 *
 *     BEGIN                                          reserve, since its transaction has the key, and only that call was open
 *     SELECT … WHERE key = 'key-1'                   reserve
 *     SELECT … WHERE key = 'key-1'                   release, since reserve was paused when this transaction began
 *     UPDATE accounts … WHERE name = 'account-1'     reserve, since its transaction began before the release
 *
 * A statement without any name belongs to no order, whenever it has come. A job may run while a call is open, so a transaction belongs to no
 * call if a job is known to send the same statements, unless it is all that the call can have done. And a lookup asks for a key, so it gets no transaction that has only an account.
 */
import { isDefinite } from './calls.ts';
import type { CallRecord, Order } from './facts.ts';
import type { NamesOfOrders } from './names.ts';
import { isWrite, type StatementContents, type StatementRecord, valuesIn } from './statements.ts';

export interface OwnedStatement {
  readonly statement: StatementRecord;
  readonly contents: StatementContents;
  readonly orders: readonly Order[];
  /** Which kind of name has led to `orders`. */
  readonly namedBy: 'key' | 'account' | undefined;
  /** The statement itself has a key, so it is about the record of an order, and not about the whole account. */
  readonly hasOwnKey: boolean;
  /** It is undefined if no call for the orders was at work, if several were, or if a job may have sent the statement. */
  readonly called: CallRecord | undefined;
  /** Some call for its orders was open. For a statement without a name, any call counts. */
  readonly isDuringCall: boolean;
}

type Named = Pick<OwnedStatement, 'statement' | 'contents' | 'orders' | 'namedBy' | 'hasOwnKey'>;

export const wasOpenAt = (
  { beganAt, endedAt = Infinity }: Pick<CallRecord, 'beganAt' | 'endedAt'>,
  time: number,
): boolean => beganAt <= time && time <= endedAt;

/** A store may know a reversal only by the key of its payment. */
const isForAnyOf = (orders: readonly Order[], { order }: CallRecord): boolean =>
  orders.some((each) => each === order || each === order.parent);

/** Returns the statements of one transaction, each with the orders that it belongs to. */
function withOrders(transaction: readonly StatementRecord[], names: NamesOfOrders): readonly Named[] {
  const read = transaction.map((statement) => {
    const contents = statement.contents();
    const values = valuesIn(contents).map(({ value }) => value);
    return { statement, contents, key: names.ordersIn(values, 'key'), account: names.ordersIn(values, 'account') };
  });
  const namedBy = (['key', 'account'] as const).find((kind) => read.some((each) => each[kind].length > 0));
  const ofTransaction = namedBy === undefined ? [] : [...new Set(read.flatMap((each) => each[namedBy]))];
  return read.map(({ statement, contents, ...own }) => {
    const orders = namedBy !== undefined && own[namedBy].length > 0 ? own[namedBy] : ofTransaction;
    return { statement, contents, orders, namedBy, hasOwnKey: own.key.length > 0 };
  });
}

/** True for a transaction that writes, and has begun when all earlier calls for its orders had their definite response. */
function isOfJob(transaction: readonly Named[], calls: readonly CallRecord[]): boolean {
  if (!transaction.some(({ statement }) => isWrite(statement))) return false;
  const beganAt = transaction[0]?.statement.beganAt ?? 0;
  const orders = transaction.flatMap((each) => each.orders);
  const earlier = calls.filter((called) => isForAnyOf(orders, called) && called.beganAt <= beganAt);
  const hadEnded = (called: CallRecord): boolean =>
    !wasOpenAt(called, beganAt) && isDefinite(called.outcome ?? 'unknown');
  /** A *helper* order only answers a question of the suite, and `calls` lacks its calls. */
  return earlier.length > 0 && earlier.every(hadEnded) && !orders.some(({ isHelper }) => isHelper);
}

/**
 * Returns the statements of all transactions that are like one of a job. Two are alike if their statements have the same `shape`, which is the text without
 * values.
 */
function likeThoseOfJobs(
  transactions: readonly (readonly Named[])[],
  calls: readonly CallRecord[],
): ReadonlySet<Named> {
  const alike = Map.groupBy(transactions, (transaction) => transaction.map(({ statement }) => statement.shape).join());
  return new Set([...alike.values()].filter((group) => group.some((each) => isOfJob(each, calls))).flat(2));
}

/** Returns the one call that can have sent the statement, or undefined. `paused` has the statements so far that were paused at a pause point. */
function senderOf(
  { statement, orders, namedBy }: Named,
  calls: readonly CallRecord[],
  paused: readonly OwnedStatement[],
) {
  const { beganAt: transactionBeganAt } = statement.transaction;
  const wasPausedThen = (called: CallRecord): boolean =>
    paused.some(({ called: owner, statement: { beganAt, sentAt = Infinity } }) => {
      return owner === called && beganAt < transactionBeganAt && transactionBeganAt < sentAt;
    });
  const mayHaveSent = (called: CallRecord): boolean =>
    !wasPausedThen(called) && (called.hook !== 'lookUp' || namedBy === 'key');
  const ofOrders = calls.filter((called) => isForAnyOf(orders, called) && mayHaveSent(called));
  const open = ofOrders.filter((called) => wasOpenAt(called, statement.beganAt));
  const openAtBegin = ofOrders.filter((called) => wasOpenAt(called, transactionBeganAt));
  /** A call may join a transaction that another has left open, and a COMMIT may come after the response of its call. Any other late statement may be a job's. */
  const endsTransaction = statement.kind === 'commit' || statement.kind === 'rollback';
  const candidates = [open.filter((called) => openAtBegin.includes(called)), open, endsTransaction ? openAtBegin : []];
  const best = candidates.find(({ length }) => length > 0);
  return best?.length === 1 ? best[0] : undefined;
}

/** True if the transaction lies within the call, and no other one has named the call's order meanwhile. */
function isAllWorkOf(called: CallRecord, { transaction }: StatementRecord, all: readonly Named[]): boolean {
  const isOfOther = ({ statement, orders }: Named): boolean =>
    statement.transaction !== transaction && isForAnyOf(orders, called) && wasOpenAt(called, statement.beganAt);
  return (
    [transaction.beganAt, transaction.endedAt ?? 0].every((time) => wasOpenAt(called, time)) && !all.some(isOfOther)
  );
}

/** Returns the statements with their orders and calls, in the order of their arrival. */
export function withOrdersAndCalls(
  statements: readonly StatementRecord[],
  calls: readonly CallRecord[],
  names: NamesOfOrders,
): readonly OwnedStatement[] {
  const transactions = [...Map.groupBy(statements, ({ transaction }) => transaction).values()].map((transaction) =>
    withOrders(transaction, names),
  );
  const mayBeOfJob = likeThoseOfJobs(transactions, calls);
  const named = transactions.flat().sort((one, other) => one.statement.beganAt - other.statement.beganAt);
  const paused: OwnedStatement[] = [];
  return named.map((each) => {
    const { statement, orders, namedBy } = each;
    const concerns = (called: CallRecord): boolean => namedBy === undefined || isForAnyOf(orders, called);
    const isDuringCall = calls.some((called) => wasOpenAt(called, statement.beganAt) && concerns(called));
    const sender = namedBy === undefined ? undefined : senderOf(each, calls, paused);
    const called = sender && (!mayBeOfJob.has(each) || isAllWorkOf(sender, statement, named)) ? sender : undefined;
    const owned = { ...each, isDuringCall, called };
    if (statement.wasHeld === true) paused.push(owned);
    return owned;
  });
}
