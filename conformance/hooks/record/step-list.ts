/**
 * The *step list* of a failure has the events and the statements of its trace in one order. It also has the few of those steps that a report
 * shows at first, and the one that it marks (`marked-step.ts`).
 */
import { hookFor } from '../../kit/sink/hooks.ts';
import type { HookCounterexample } from './counterexample.ts';
import { markedStepOf } from './marked-step.ts';
import { NamesOfOrders } from './names.ts';
import { callOfStep, isStatement, type ReportStep } from './report-step.ts';
import { joinedWithCommit, type StatementStep, statementStepsOf, wasInterrupted } from './statement-steps.ts';
import { hasFailed, isWrite } from './statements.ts';
import type { Trace } from './trace.ts';

export interface StepList {
  readonly names: NamesOfOrders;
  readonly steps: readonly ReportStep[];
  /** `shown` and `marked` hold indexes into `steps`. */
  readonly shown: readonly number[];
  readonly marked: number | undefined;
}

/** A report shows at most this many statements without `verbose`. */
const MAX_STATEMENTS_SHOWN = 18;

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
   * Ranks a statement: 4 if it is marked or interrupted, 3 if its call is central or concurrent, 2 for a write, the end of writes or a failure in a
   * shown call, 1 for housekeeping, which names no order and comes from no call, and 0 to leave it out.
   */
  function weightOf(step: StatementStep): number {
    const { statement, called, namedBy, isDuringCall, hasOwnKey, orders: own } = step.owned;
    const isWriteOfKey = hasOwnKey && isWrite(statement) && own.some((order) => order === found.order);
    const hasSetEndOfHold =
      isWriteOfKey && called?.hook === 'reserve' && found.violation.code === 'hooks/hold-ends-early';
    if (step === marked || wasInterrupted(statement) || hasSetEndOfHold) return 4;
    if (namedBy === undefined && !isDuringCall) return 1;
    if (central.has(called) || (called?.overlaps.length ?? 0) > 0) return 3;
    const endsWrites =
      (statement.kind === 'commit' || statement.kind === 'rollback') && writing.has(statement.transaction);
    const isOfShownCall = shownCalls.has(called) && (isWrite(statement) || endsWrites || hasFailed(statement));
    /** A call whose response is left out may still have filled a cache. */
    return isOfShownCall || isWriteOfKey ? 2 : 0;
  }
  const distanceOf = ({ at }: ReportStep): number => Math.abs(at - (marked?.at ?? 0));
  return statements
    .filter((step) => weightOf(step) > 0)
    .sort((one, other) => weightOf(other) - weightOf(one) || distanceOf(one) - distanceOf(other))
    .slice(0, MAX_STATEMENTS_SHOWN);
}

export function stepListOf(found: HookCounterexample): StepList {
  const { trace } = found;
  const { names, steps } = plainStepListOf(trace);
  const events = found.events.flatMap((index) => trace.events[index] ?? []);
  const marked = markedStepOf(steps, events, found);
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
