/**
 * Chooses the step that a report marks. If a response is wrong, that is the response. If the books are wrong, it is the first of these that exists:
 *
 * 1. A write by which the stopped call differs from the control run in what has lasted: one too many, or else a missing one.
 * 2. For a hold that has ended early, the write that has set its end, if the job has gone by that.
 * 3. The last lasting write to the wrong books since those were seen to be right. In a lost update, that write has another value than in the control run.
 * 4. The fault, the wait or the kill.
 *
 * A statement's field `owned` has its orders and its call, and `namedBy` says whether a key or an account has led to those orders. A statement `isLasting` if
 * it has changed rows and was committed. The trace's `wasRightAt` is when the balance was last seen to be right.
 */
import { tablesOf } from '../../harness/stores/statements.ts';
import { isPostOfReleasedKey } from './calls.ts';
import type { HookCounterexample } from './counterexample.ts';
import { callOfStep, isStatement, type ReportStep } from './report-step.ts';
import { type StatementStep, wasInterrupted } from './statement-steps.ts';
import { hasChangedRows, hasFailed, isWrite, valuesIn } from './statements.ts';
import { orderOfEvent, type TraceEvent } from './trace.ts';
import type { ViolationCode } from './violation.ts';

/** The violations that a change of the books completes. */
const OF_BOOKS: readonly ViolationCode[] = [
  'hooks/wrong-balance',
  'hooks/twice',
  'hooks/other-act',
  'hooks/wrong-thing',
  'hooks/wrong-step',
  'hooks/overtaken',
  'hooks/revived',
  'hooks/uses-expired-hold',
  'hooks/hold-ends-early',
];

/** True unless the step is known to be for other accounts than that of the failed order. */
function mayConcernAccount(step: ReportStep, { order }: HookCounterexample): boolean {
  const orders = isStatement(step) ? step.owned.orders : [orderOfEvent(step) ?? []].flat();
  return order === undefined || orders.length === 0 || orders.some(({ account }) => account === order.account);
}

/** The calls that follow a wait only show that the hold has ended, unless they have touched that hold themselves. */
function mayHaveEndedHold(step: ReportStep): boolean {
  const called = callOfStep(step);
  if (!isStatement(step) || step.owned.namedBy !== 'key') return called === undefined;
  return step.owned.orders.some((order) => order !== called?.order && order.phase === 'held');
}

/** A statement with several tables does not tell which of them has the key. */
function tableOf({ owned: { statement } }: StatementStep): string | undefined {
  const { names } = tablesOf(statement.shape, isWrite(statement) ? 'write' : 'read');
  return names.length === 1 ? names[0] : undefined;
}

/** As in `held = held - f.amount`. */
const RELATIVE_UPDATE = /(\w+)["`]?\s*=\s*[\w."`]*\1["`]?\s*[-+]/;

const isRelativeUpdate = ({ owned: { statement } }: StatementStep): boolean => RELATIVE_UPDATE.test(statement.shape);

/** An entry of a journal has the amount as a value of its own, or in a list. An event in an outbox has it inside JSON. */
function hasAmount({ owned: { contents, orders } }: StatementStep): boolean {
  const numbers = valuesIn(contents).flatMap(({ value }) => value?.replace(/^\{|\}$|["-]/g, '').split(',') ?? []);
  const isJson = valuesIn(contents).some(({ value }) => value?.includes('":'));
  return !isJson && orders.some(({ call }) => numbers.includes(String(call.act.amount)));
}

/**
 * Returns the last update of an account, or else the last write that moves an amount, or else the last change. An ORM finds a row by its id, so an account is known by its table, in which
 * no statement has had a key. A change without any key or account may be the heartbeat of a worker, and counts only if there is no other.
 */
function likeliestChange(changes: readonly StatementStep[], all: readonly StatementStep[]): StatementStep | undefined {
  const tablesWithKeys = new Set(all.flatMap((step) => (step.owned.hasOwnKey && tableOf(step)) || []));
  const isOfAccount = (step: StatementStep): boolean =>
    step.owned.statement.kind === 'update' && !step.owned.hasOwnKey && !tablesWithKeys.has(tableOf(step) ?? '');
  const named = changes.filter(({ owned }) => owned.namedBy !== undefined);
  const duringCalls = changes.filter(({ owned }) => owned.isDuringCall);
  return (
    named.findLast(isOfAccount) ??
    duringCalls.findLast(isOfAccount) ??
    named.findLast(isRelativeUpdate) ??
    named.findLast(hasAmount) ??
    named.at(-1) ??
    changes.findLast(isOfAccount) ??
    changes.at(-1)
  );
}

/**
 * Compares the lasting writes of the stopped call's hook with those of the control run, by their number for each text. Only that hook counts, since a rival
 * rightly takes other branches if it comes first.
 */
function differenceFromControl(
  statements: readonly StatementStep[],
  { control }: HookCounterexample,
): StatementStep | undefined {
  const stopped = statements.find(({ owned }) => wasInterrupted(owned.statement))?.owned.called;
  const writesOfHook = (all: readonly StatementStep[]): readonly StatementStep[] =>
    all.filter(({ owned }) => owned.called?.hook === stopped?.hook && isWrite(owned.statement));
  const [own, ofControl] = [writesOfHook(statements), writesOfHook(control ?? [])];
  if (stopped === undefined || ofControl.length === 0) return undefined;
  const lastingLike = (writes: readonly StatementStep[], { owned: { statement } }: StatementStep): number =>
    writes.filter(({ isLasting, owned }) => isLasting && owned.statement.shape === statement.shape).length;
  const surplusOf = (write: StatementStep): number => lastingLike(own, write) - lastingLike(ofControl, write);
  const ofStopped = own.filter(({ owned }) => owned.called === stopped);
  /** If the call has retried by itself, the first of two equal writes is the one that should have been undone. */
  const isFirstOfItsText = (write: StatementStep): boolean =>
    lastingLike(ofStopped.slice(0, ofStopped.indexOf(write)), write) === 0;
  const tooMany = ofStopped.filter((write) => write.isLasting && surplusOf(write) > 0 && isFirstOfItsText(write));
  const missing = ofStopped.filter((write) => !write.isLasting && surplusOf(write) < 0);
  /** If the call has gone on to its COMMIT after an error, the mistake is where that error was caught. */
  const isSwallowed = ({ owned: { statement: failed } }: StatementStep): boolean =>
    hasFailed(failed) &&
    statements.some(
      ({ owned: { statement } }) => statement.kind === 'commit' && statement.transaction === failed.transaction,
    );
  return likeliestChange(tooMany, statements) ?? missing.find(isSwallowed) ?? missing[0];
}

/** The usual names of a column that has the end of a hold. */
const END_OF_HOLD = /\w*(expires|expiry|expiration|until|deadline|ends_?at)\w*/i;

/** Returns the write of `reserve` to the column by which a later statement has found the hold to be over. */
function writeThatSetEnd(statements: readonly StatementStep[], found: HookCounterexample): StatementStep | undefined {
  if (found.violation.code !== 'hooks/hold-ends-early') return undefined;
  const ofHold = statements.filter(({ owned }) => owned.orders.some((order) => order === found.order));
  const { ofReserve = [], later = [] } = Object.groupBy(ofHold, ({ owned }) =>
    owned.called?.hook === 'reserve' ? 'ofReserve' : 'later',
  );
  return ofReserve.findLast(({ isLasting, owned }) => {
    const [column] = END_OF_HOLD.exec(owned.statement.shape) ?? [];
    const comparesColumn = ({ owned: { statement } }: StatementStep): boolean =>
      new RegExp(`\\bwhere\\b.*\\b${column}\\W? ?<`, 'i').test(statement.shape);
    return isLasting && column !== undefined && later.some(comparesColumn);
  });
}

/** A right balance says nothing about the other books. And while a hold has expired, several balances are right, of which a wrong sweep may leave one. */
function lastTimeSurelyRight({ violation, trace, order }: HookCounterexample): number {
  const lastCall = trace.events.findLast(({ type }) => type === 'call');
  const lastWait = trace.events.findLast((event) => event.type === 'note' && event.kind === 'timer');
  const doubts = [violation.books === undefined ? undefined : lastCall, order?.mayHaveExpired ? lastWait : undefined];
  return Math.min(trace.wasRightAt, ...doubts.map((event) => event?.at ?? Infinity));
}

/** Returns a call's write that has found no row, or else the first that adds an amount somewhere. Neither names the payer's account. */
function writeForPayee(statements: readonly StatementStep[], { order }: HookCounterexample): StatementStep | undefined {
  const valuesOf = ({ owned }: StatementStep) => valuesIn(owned.contents).map(({ value }) => value ?? '');
  const payer = order?.accountId;
  const writes = statements.filter(
    (step) => isWrite(step.owned.statement) && (payer === undefined || !valuesOf(step).join().includes(payer)),
  );
  const addsAmount = (step: StatementStep): boolean =>
    isRelativeUpdate(step) || (step.owned.statement.kind === 'write' && valuesOf(step).some(Number));
  return (
    writes.find(({ owned }) => owned.called !== undefined && !hasChangedRows(owned.statement)) ??
    writes.find((step) => step.isLasting && addsAmount(step))
  );
}

/** Returns the step that has most probably made the books wrong, among those since they were last right. A probe (a post of a released key) never counts. */
function stepThatHasChangedBooks(steps: readonly ReportStep[], found: HookCounterexample): ReportStep | undefined {
  const { violation } = found;
  /** The sum of the payees is read only long after a job was stopped, and that job's writes may name no order. */
  const mayBeOfJob = violation.books === 'received' && found.order?.interruptedJob !== undefined;
  const stopped = steps.filter(isStatement).findLast(({ owned }) => mayBeOfJob && wasInterrupted(owned.statement));
  if (stopped !== undefined) return stopped;
  const since = lastTimeSurelyRight(found);
  const suspects = steps.filter((step) => {
    const called = callOfStep(step);
    const mayHaveDoneIt = violation.code !== 'hooks/hold-ends-early' || mayHaveEndedHold(step);
    return (
      step.at > since && mayConcernAccount(step, found) && !(called && isPostOfReleasedKey(called)) && mayHaveDoneIt
    );
  });
  const statements = suspects.filter(isStatement);
  /** A fault whose `effect` is not `now` has kept the statement from the store, or has delayed it. */
  const lost = statements.findLast(({ owned: { statement } }) => statement.fault && statement.fault.effect !== 'now');
  const changes = statements.filter(({ isLasting }) => isLasting);
  const isMoneyMissing = violation.moved === 'too little';
  return (
    (isMoneyMissing ? lost : undefined) ??
    suspects.findLast((step) => step.type === 'request' && step.kind === 'effect') ??
    (violation.books === 'received' ? writeForPayee(statements, found) : undefined) ??
    likeliestChange(changes, steps.filter(isStatement)) ??
    lost ??
    (violation.code === 'hooks/hold-ends-early' ? suspects.findLast(isWaitOrKill) : undefined)
  );
}

const isWaitOrKill = (step: ReportStep): boolean =>
  step.type === 'note' && (step.kind === 'timer' || step.kind === 'crash');

/** `events` are those that the report shows. */
export function markedStepOf(
  steps: readonly ReportStep[],
  events: readonly TraceEvent[],
  found: HookCounterexample,
): ReportStep | undefined {
  if (!OF_BOOKS.includes(found.violation.code)) return events.at(-1);
  return (
    differenceFromControl(steps.filter(isStatement), found) ??
    writeThatSetEnd(steps.filter(isStatement), found) ??
    stepThatHasChangedBooks(steps, found) ??
    events.findLast((event) => mayConcernAccount(event, found)) ??
    events.at(-1)
  );
}
