/** Which events a report shows. */
import { expect, test } from 'vitest';
import { traceOfLostJob } from '../../../../conformance/hooks/record/circumstances.ts';
import type { Fact } from '../../../../conformance/hooks/record/facts.ts';
import { CaseHistory } from '../../../../conformance/hooks/record/history.ts';
import { traceOf } from '../../../../conformance/hooks/record/trace.ts';
import { callIn, linesOf, orderIn } from './recorded.ts';

const KILL = { type: 'kill', of: 'hooks', text: 'the hooks are killed' } as const;
const POST = ['kit calls post for key-1', 'post answers done for key-1'];

/** Returns a history in which key-1 was posted in an experiment that is over, and the number of facts up to its response. */
function afterPost(before: readonly Fact[] = []) {
  const history = new CaseHistory();
  for (const fact of [...before, { type: 'experiment' } as const]) history.add(fact);
  const order = orderIn(history);
  const called = callIn(history, order, 'post done');
  const end = history.facts.length;
  history.add({ type: 'experiment' });
  return { history, order, called, end };
}

test('a trace has one experiment, and a helper only if the report is about that helper', () => {
  const { history, order, end } = afterPost();
  const helper = orderIn(history, { isHelper: true });
  callIn(history, helper, 'lookUp absent');
  expect(linesOf(traceOf(history, order))).toEqual([]);
  expect(linesOf(traceOf(history, order, end))).toEqual(POST);
  expect(linesOf(traceOf(history, helper))).toEqual(['kit calls lookup for key-2', 'lookup answers absent for key-2']);
});

test('equal requests in a row are one event, unless they change the books', () => {
  const { history, called } = afterPost();
  for (const kind of ['message', 'message', 'effect', 'effect'] as const)
    history.add({ type: 'note on request', sender: called, kind, text: `sends a ${kind}`, hasFault: false });
  expect(linesOf(traceOf(history))).toEqual([
    'post sends a message (2 times)',
    'post sends a effect',
    'post sends a effect',
  ]);
});

test('a later kill follows the events of a lost job that nothing has interrupted', () => {
  const { history, order, end } = afterPost();
  history.add(KILL);
  expect(linesOf(traceOfLostJob(history, order, end))).toEqual([...POST, KILL.text]);
});

test('a kill before the order is not shown', () => {
  const { history, order, end } = afterPost([KILL]);
  expect(linesOf(traceOfLostJob(history, order, end))).toEqual(POST);
});

test.each(['call', 'job'])('a later kill is not shown if the %s has met a fault of its own', (what) => {
  const { history, order, called, end } = afterPost();
  if (what === 'job') history.add({ type: 'job interrupted', order, job: { job: 'of the call', after: 'error' } });
  else history.add({ type: 'store fault', called, fault: { effect: 'never', reply: 'I/O error', text: '' } });
  history.add(KILL);
  expect(linesOf(traceOfLostJob(history, order, end))).toEqual(POST);
});
