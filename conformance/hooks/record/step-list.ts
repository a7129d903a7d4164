/**
 * The *step list* of a failure has the events and the statements of its trace in one order. It also has the few of those steps that a report
 * shows at first, and the one that it marks.
 *
 * If the books are wrong, the marked step is the last that has changed them since they were seen to be right. Of several such statements,
 * the update of an account counts before the record of a key. If nothing has changed them, it is the fault, the wait or the kill. If a
 * response is wrong, that response is marked.
 *
 * A statement's field `owned` has its orders and its call, and `namedBy` says whether a key or an account has led to those orders. A statement `isLasting` if
 * it has changed rows and was committed. The trace's `wasRightAt` is when the balance was last seen to be right.
 */
import { tablesOf } from '../../harness/stores/statements.ts';
import { hookFor } from '../../kit/sink/hooks.ts';
import { isPostOfReleasedKey } from './calls.ts';
import type { HookCounterexample } from './counterexample.ts';
import type { CallRecord } from './facts.ts';
import { NamesOfOrders } from './names.ts';
import { joinedWithCommit, type StatementStep, statementStepsOf, wasInterrupted } from './statement-steps.ts';
import { hasFailed, isWrite } from './statements.ts';
import { orderOfEvent, type Trace, type TraceEvent } from './trace.ts';
import type { ViolationCode } from './violation.ts';

export type ReportStep = TraceEvent | StatementStep;

export interface StepList {
  readonly names: NamesOfOrders;
  readonly steps: readonly ReportStep[];
  /** `shown` and `marked` hold indexes into `steps`. */
  readonly shown: readonly number[];
  readonly marked: number | undefined;
}

/** A report shows at most this many statements without `verbose`. */
const MAX_STATEMENTS_SHOWN = 18;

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

export const isStatement = (step: ReportStep): step is StatementStep => step.type === 'statement';

export function callOfStep(step: ReportStep): CallRecord | undefined {
  if (step.type === 'note') return undefined;
  return step.type === 'statement' ? step.owned.called : step.called;
}

/** Merges the events and the statements by time. A COMMIT joins the step just before it, if that is of the same transaction. */
function stepsOf(trace: Trace, names: NamesOfOrders): readonly ReportStep[] {
  const steps: ReportStep[] = [];
  for (const step of [...trace.events, ...statementStepsOf(trace, names)].sort((one, other) => one.at - other.at)) {
    const last = steps.at(-1);
    const joined = last !== undefined && isStatement(last) && isStatement(step) && joinedWithCommit(last, step);
    if (joined) steps.splice(-1, 1, joined);
    else steps.push(step);
  }
  return steps;
}

/** Returns the step list of a trace without a violation, which marks nothing. */
export function plainStepListOf(trace: Trace): StepList {
  const names = new NamesOfOrders(trace.orders);
  return { names, steps: stepsOf(trace, names), shown: [], marked: undefined };
}

/** True unless the step is known to be for other accounts than that of the failed order. */
function mayConcernAccount(step: ReportStep, { order }: HookCounterexample): boolean {
  const orders = isStatement(step) ? step.owned.orders : [orderOfEvent(step) ?? []].flat();
  return order === undefined || orders.length === 0 || orders.some(({ account }) => account === order.account);
}

/** The calls that follow a wait only show that the hold has ended, unless they have touched that hold themselves. */
function mayHaveEndedHold(step: ReportStep): boolean {
  const called = callOfStep(step);
  if (called === undefined) return true;
  if (!isStatement(step) || step.owned.namedBy !== 'key') return false;
  return step.owned.orders.some((order) => order !== called.order && order.phase === 'held');
}

/** A statement with several tables does not tell which of them has the key. */
function tableOf({ owned: { statement } }: StatementStep): string | undefined {
  const { names } = tablesOf(statement.shape, isWrite(statement) ? 'write' : 'read');
  return names.length === 1 ? names[0] : undefined;
}

/**
 * Returns the last update of an account, or else the last change. An ORM finds a row by its id, so an account is known by its table, in which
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
    named.at(-1) ??
    changes.findLast(isOfAccount) ??
    changes.at(-1)
  );
}

/** Returns the step that has most probably made the books wrong, among those since they were last right. A probe (a post of a released key) never counts. */
function stepThatHasChangedBooks(steps: readonly ReportStep[], found: HookCounterexample): ReportStep | undefined {
  const { violation, trace } = found;
  const suspects = steps.filter((step) => {
    const called = callOfStep(step);
    const mayHaveDoneIt = violation.code !== 'hooks/hold-ends-early' || mayHaveEndedHold(step);
    return (
      step.at > trace.wasRightAt &&
      mayConcernAccount(step, found) &&
      !(called && isPostOfReleasedKey(called)) &&
      mayHaveDoneIt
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
    likeliestChange(changes, steps.filter(isStatement)) ??
    lost ??
    (violation.code === 'hooks/hold-ends-early' ? suspects.findLast(isWaitOrKill) : undefined)
  );
}

const isWaitOrKill = (step: ReportStep): boolean =>
  step.type === 'note' && (step.kind === 'timer' || step.kind === 'crash');

/**
 * Returns the statements that a report shows beside these events. The *central* calls show all their statements: those that were
 * interrupted or concurrent, the last of the blamed hook, and the marked one. So does what no call has sent. The other calls show their writes.
 */
function statementsToShow(
  steps: readonly ReportStep[],
  events: ReadonlySet<ReportStep>,
  marked: ReportStep | undefined,
  found: HookCounterexample,
) {
  const orders = new Set([found.order, ...[...events].map((event) => callOfStep(event)?.order)]);
  const shownCalls = new Set([...events].map(callOfStep));
  const statements = steps.filter(isStatement).filter(({ owned }) => {
    const metShownCall = owned.called?.overlaps.some((other) => shownCalls.has(other)) === true;
    return owned.orders.length === 0 || metShownCall || owned.orders.some((order) => orders.has(order));
  });
  const central = new Set([
    undefined,
    marked && callOfStep(marked),
    [...shownCalls].findLast((called) => called && hookFor(called.hook, called.order.call) === found.violation.hook),
    ...statements.flatMap(({ owned }) => (wasInterrupted(owned.statement) ? [owned.called] : [])),
  ]);
  const writing = new Set(
    statements.flatMap(({ owned: { statement } }) => (isWrite(statement) ? statement.transaction : [])),
  );
  /**
   * Ranks a statement: 3 if it is marked or interrupted, 2 if its call is central or concurrent, 1 for a write, the end of writes or a failure in a
   * shown call, and 0 to leave it out.
   */
  function weightOf(step: StatementStep): number {
    const { statement, called } = step.owned;
    if (step === marked || wasInterrupted(statement)) return 3;
    if (central.has(called) || (called?.overlaps.length ?? 0) > 0) return 2;
    const endsWrites =
      (statement.kind === 'commit' || statement.kind === 'rollback') && writing.has(statement.transaction);
    return Number(shownCalls.has(called) && (isWrite(statement) || endsWrites || hasFailed(statement)));
  }
  const distanceOf = ({ at }: ReportStep): number => Math.abs(at - (marked?.at ?? 0));
  return statements
    .filter((step) => weightOf(step) > 0)
    .sort((one, other) => weightOf(other) - weightOf(one) || distanceOf(one) - distanceOf(other))
    .slice(0, MAX_STATEMENTS_SHOWN);
}

export function stepListOf(found: HookCounterexample): StepList {
  const { trace, violation } = found;
  const { names, steps } = plainStepListOf(trace);
  const events = found.events.flatMap((index) => trace.events[index] ?? []);
  const ofBooks = (): ReportStep | undefined =>
    stepThatHasChangedBooks(steps, found) ?? events.findLast((event) => mayConcernAccount(event, found));
  const marked = (OF_BOOKS.includes(violation.code) ? ofBooks() : undefined) ?? events.at(-1);
  const statements = statementsToShow(steps, new Set(events), marked, found);
  /** A statement names its call, so the start of that call needs no step. */
  const senders = new Set(statements.map(callOfStep));
  const shownEvents = events.filter((event) => event.type !== 'call' || !senders.has(event.called));
  const shown = new Set([...shownEvents, ...statements, marked]);
  return {
    names,
    steps,
    shown: steps.flatMap((step, index) => (shown.has(step) ? index : [])),
    marked: marked && steps.indexOf(marked),
  };
}
