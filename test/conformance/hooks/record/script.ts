/** Records calls and SQL statements as the driver and a relay do, on a clock that ticks at each of them. */
import { sqlShapeOf } from '../../../../conformance/harness/stores/statements.ts';
import type { Column, Value } from '../../../../conformance/harness/stores/values.ts';
import type { CallRecord, Order } from '../../../../conformance/hooks/record/facts.ts';
import { CaseHistory } from '../../../../conformance/hooks/record/history.ts';
import { scheduleOf, timelineOf } from '../../../../conformance/hooks/record/narration.ts';
import { eventsShowing } from '../../../../conformance/hooks/record/shown-events.ts';
import type { StatementStep } from '../../../../conformance/hooks/record/statement-steps.ts';
import type { StatementRecord, Transaction } from '../../../../conformance/hooks/record/statements.ts';
import { type StepList, stepListOf } from '../../../../conformance/hooks/record/step-list.ts';
import { traceOf } from '../../../../conformance/hooks/record/trace.ts';
import type { HookViolation } from '../../../../conformance/hooks/record/violation.ts';
import { contentsOf, kindOfStatement } from '../../../../conformance/hooks/stores/sql/contents.ts';
import type { HookName, Outcome } from '../../../../conformance/kit/sink/hooks.ts';
import { CALL } from '../opened.ts';

export const ACCOUNT = 'test-3f9a0c';

interface Details extends Partial<Pick<StatementRecord, 'fault' | 'frames' | 'response'>> {
  readonly parameters?: readonly Value[];
  readonly row?: Readonly<Record<string, Value>>;
}

export class Script {
  private time = 0;
  readonly history = new CaseHistory(() => ++this.time);
  private readonly account = {};
  private readonly transactions = new Map<string, Transaction>();

  /** The statements of a control run that has passed. */
  control: readonly StatementStep[] = [];

  /** All orders have one account. Returns the order with its key. A reversal has a `parent`. */
  order(kind: Pick<Order, 'parent'> = {}): Order & { readonly key: string } {
    const number = this.history.orders.length + 1;
    const key = String(number).repeat(32).replace(/^./, 'a');
    const call = { ...CALL, reservationId: key, handleId: `run.handle-${number}`, act: { account: ACCOUNT } };
    const state = { phase: 'new', money: { state: 'none' } } as const;
    const order = { name: `key-${number}`, key, call, account: this.account, ...state, ...kind };
    this.history.add({ type: 'new order', order });
    return order;
  }

  /** Returns the function that records the response. */
  call(hook: HookName, order: Order): (outcome: Outcome) => void {
    const overlaps = this.history.calls.filter(({ endedAt }) => endedAt === undefined);
    const begun = { phaseBefore: order.phase, wasDeclined: false, sent: [], ended: Promise.resolve() };
    const called: CallRecord = { hook, order, overlaps, beganAt: ++this.time, ...begun };
    this.history.add({ type: 'call', called });
    return (outcome) => {
      this.history.add({ type: 'response', called, response: { outcome }, endedAt: ++this.time, hasTimedOut: false });
      this.history.add({ type: 'response taken', called });
    };
  }

  /** A write changes one row, and a read finds `row` or nothing. */
  sql(connection: string, text: string, details: Details = {}): void {
    this.arrive(connection, text, details, false)();
  }

  /** Returns the function that lets the statement go on. */
  hold(connection: string, text: string, details: Details = {}): () => void {
    return this.arrive(connection, text, details, true);
  }

  stepList(violation: Omit<HookViolation, 'saw'>, order: Order, trace = traceOf(this.history, order)): StepList {
    const events = eventsShowing(trace, violation.hook, undefined);
    return stepListOf({ violation: { ...violation, saw: '' }, order, trace, events, control: this.control });
  }

  /** Returns the steps that a report shows for this violation, with `>` before the marked one. */
  report(violation: Omit<HookViolation, 'saw'>, order: Order, isVerbose = false): readonly string[] {
    const stepList = this.stepList(violation, order);
    const lines = this.linesOf(stepList, isVerbose);
    return stepList.shown.map((index) => `${index === stepList.marked ? '> ' : ''}${lines[index]}`);
  }

  linesOf(stepList: StepList, isVerbose = false): readonly string[] {
    const timeline = timelineOf({ stepList, orders: this.history.orders, canReverse: false, isVerbose });
    return scheduleOf(timeline).map(({ text }) => text);
  }

  private arrive(name: string, text: string, { parameters = [], row, ...known }: Details, wasHeld: boolean) {
    const [shape, beganAt] = [sqlShapeOf(text), ++this.time];
    const kind = kindOfStatement(shape);
    const transaction = this.transactions.get(name) ?? { connection: {}, beganAt, isSingle: kind !== 'begin' };
    this.transactions.set(name, transaction);
    if (transaction.isSingle || /^(commit|rollback(?!.* to ))/i.test(shape)) {
      Object.assign(transaction, { endedAt: beganAt });
      this.transactions.delete(name);
    }
    const firstRow = Object.entries(row ?? {}).map(([column, value]): Column => ({ name: column, value }));
    const contents = () =>
      contentsOf(text, 'postgres', { parameters: parameters.map((value) => ({ value })), firstRow });
    const record: StatementRecord = { transaction, shape, kind, beganAt, wasHeld, contents, ...known };
    this.history.addStatement(record);
    const counts: Partial<Record<typeof kind, number>> = { read: Number(row !== undefined), update: 1, write: 1 };
    const rowCount = counts[kind];
    const usual = { kind: kind === 'read' ? 'value' : 'other', text: '', ...(rowCount !== undefined && { rowCount }) };
    const response = known.fault?.effect === 'never' ? undefined : (known.response ?? usual);
    return (): void => void Object.assign(record, { sentAt: ++this.time, endedAt: ++this.time, response });
  }
}
