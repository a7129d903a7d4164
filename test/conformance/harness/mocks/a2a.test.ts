/** The agent that the preset a2a plays. */
import { expect, it } from 'vitest';
import type { MockFault } from '../../../../conformance/harness/mocks/mock.ts';
import { mock } from './mock.ts';

function agent() {
  const ask = mock({}, { preset: 'a2a' });
  return (method: string, params: object, fault?: MockFault) =>
    ask('POST /a2a', { id: method, method, params }, undefined, fault);
}
const ORDER = { message: { contextId: 'c' }, configuration: { returnImmediately: true } };
const TASK = { id: 'task_n_1' };

it.each<[MockFault, MockFault, string]>([
  [undefined, undefined, 'gone'],
  ['task-stalls', undefined, ''],
  [undefined, 'cancel-leaves', ''],
])('says "canceled" alike under %s and %s, and a second cancel changes nothing', async (atOrder, atCancel, moved) => {
  const call = agent();
  const canceled = { id: 'CancelTask', result: { status: { state: 'TASK_STATE_CANCELED' } } };
  expect((await call('SendMessage', ORDER, atOrder))[1]).toBe('stands');
  expect(await call('CancelTask', TASK, atCancel)).toMatchObject([200, moved, canceled]);
  expect(await call('CancelTask', TASK)).toMatchObject([200, '', canceled]);
});

it('completes a task that is waited for, and cannot cancel it then, also in A2A 0.3', async () => {
  const call = agent();
  expect((await call('message/send', {}))[2]).toMatchObject({
    result: { kind: 'task', status: { state: 'completed' } },
  });
  expect(await call('tasks/cancel', TASK)).toMatchObject([200, '', { error: { code: -32002 } }]);
  expect((await call('tasks/get', { id: 'other' }))[2]).toMatchObject({ error: { code: -32001 } });
});

it('finds a task by its context', async () => {
  const call = agent();
  await call('SendMessage', ORDER);
  await call('SendMessage', {});
  expect((await call('ListTasks', { contextId: 'c' }))[2]).toMatchObject({ result: { tasks: [TASK] } });
});

it('lists the tasks of one state, each with the message that has begun it', async () => {
  const call = agent();
  await call('SendMessage', { message: { messageId: 'a' } }, 'refused');
  await call('SendMessage', { message: { messageId: 'b' } });
  expect((await call('ListTasks', { status: 'TASK_STATE_COMPLETED' }))[2]).toMatchObject({
    result: { tasks: [{ history: [{ messageId: 'b' }] }] },
  });
});
