/** Writes facts into a history as the driver does. */
import type { CallRecord, Order } from '../../../../conformance/hooks/record/facts.ts';
import type { CaseHistory } from '../../../../conformance/hooks/record/history.ts';
import { scheduleOf, timelineOf } from '../../../../conformance/hooks/record/narration.ts';
import { plainStepListOf } from '../../../../conformance/hooks/record/step-list.ts';
import type { Trace } from '../../../../conformance/hooks/record/trace.ts';
import type { HookName, Outcome } from '../../../../conformance/kit/sink/hooks.ts';
import { CALL } from '../opened.ts';

/** Returns every step of the trace as a report words it. */
export function linesOf(trace: Trace, isVerbose = false): readonly string[] {
  const timeline = timelineOf({ stepList: plainStepListOf(trace), orders: trace.orders, canReverse: false, isVerbose });
  return scheduleOf(timeline).map(({ text }) => text);
}

export function orderIn(history: CaseHistory, kind: Pick<Order, 'isHelper'> = {}): Order {
  const name = `key-${history.orders.length + 1}`;
  const order: Order = { name, call: CALL, phase: 'new', money: { state: 'none' }, ...kind };
  history.add({ type: 'new order', order });
  return order;
}

/** `step` is a hook and its outcome, such as "post not now". The kit does not take the response. */
export function callIn(history: CaseHistory, order: Order, step: string): CallRecord {
  const [hook, ...words] = step.split(' ');
  const begun = {
    phaseBefore: order.phase,
    wasDeclined: false,
    overlaps: [],
    sent: [],
    beganAt: 0,
    ended: Promise.resolve(),
  };
  const called: CallRecord = { hook: hook as HookName, order, ...begun };
  history.add({ type: 'call', called });
  history.add({
    type: 'response',
    called,
    response: { outcome: words.join(' ') as Outcome },
    endedAt: 0,
    hasTimedOut: false,
  });
  return called;
}
