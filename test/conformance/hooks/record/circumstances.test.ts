/** Which steps a report shows for an earlier order whose job is lost. */
import { expect, test } from 'vitest';
import { traceOfLostJob } from '../../../../conformance/hooks/record/circumstances.ts';
import type { History, HistoryEvent, Order } from '../../../../conformance/hooks/record/history.ts';

const lastKill: HistoryEvent = { type: 'note', kind: 'crash', text: 'the hooks are killed', order: undefined };
const history: History = { orders: [], calls: [], events: [lastKill], kills: 2, lastKill };
const order = {} as Order;

const responseOfPost = (fields: object = {}) =>
  ({ type: 'response', called: { hook: 'post', order, sent: [], overlaps: [], ...fields } }) as unknown as HistoryEvent;
const plain = [responseOfPost()];

test('a later kill follows the steps of an order that nothing has interrupted', () => {
  expect(traceOfLostJob(history, { trace: plain, kills: 1 }, order)).toEqual([...plain, lastKill]);
});

test('a kill before the order is not shown', () => {
  expect(traceOfLostJob(history, { trace: plain, kills: 2 }, order)).toEqual(plain);
});

test('a later kill is not shown if the call has met a fault of its own', () => {
  const trace = [responseOfPost({ storeFault: { effect: 'never', reply: 'I/O error' } })];
  expect(traceOfLostJob(history, { trace, kills: 1 }, order)).toEqual(trace);
});

test('a later kill is not shown if the job has met a fault of its own', () => {
  const interrupted = { interruptedJob: { job: 'of the call', after: 'error' } } as unknown as Order;
  expect(traceOfLostJob(history, { trace: plain, kills: 1 }, interrupted)).toEqual(plain);
});
