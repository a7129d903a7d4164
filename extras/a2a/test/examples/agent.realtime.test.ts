/** The reference agent over real HTTP, killed without warning: what docs/extras/a2a/a2a-compensation-extension.md asks of agents. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, expect, it } from 'vitest';
import * as z from 'zod';
import {
  COMPENSATION_URI,
  type CompensationAnswer,
  compensationAnswerSchema,
  type Statement,
  statementSchema,
} from '../../../../model/delegation/extension.ts';
import { AgentProcess, bundled, remove } from './agent-process.ts';

const program = bundled('agent');
const ORGANIZATION = 'https://supplier.example';
const KEY = 'k'.repeat(32);
const taskSchema = z.object({ id: z.string(), status: z.object({ state: z.string() }) });

let agent: AgentProcess;
const start = async (name: string, msPerOrder = 0) => {
  agent = await AgentProcess.start(program, name, msPerOrder);
};
afterEach(() => agent.kill());
afterAll(remove);

async function buy(text: string, returnImmediately = false): Promise<string> {
  const message = { messageId: 'm', role: 'ROLE_USER', parts: [{ text }] };
  const answer = await agent.call('SendMessage', { message, configuration: { returnImmediately } });
  expect(answer).toHaveProperty('result');
  return z.object({ task: taskSchema }).parse(answer.result).task.id;
}

async function cancel(taskId: string): Promise<string> {
  const metadata = { [COMPENSATION_URI]: { type: 'revoke', organization: ORGANIZATION, taskId, key: KEY } };
  return taskSchema.parse((await agent.call('CancelTask', { id: taskId, metadata })).result).status.state;
}

const question = (data: object) => ({
  message: { messageId: 'm', role: 'ROLE_USER', parts: [{ text: 'Undo it' }], metadata: { [COMPENSATION_URI]: data } },
});

async function ask(taskId: string, changes: object = {}): Promise<CompensationAnswer> {
  const data = { type: 'compensate', organization: ORGANIZATION, taskId, key: KEY, ...changes };
  const { result } = await agent.call('SendMessage', question(data));
  const metadata = z.object({ message: z.object({ metadata: z.record(z.string(), z.unknown()) }) }).parse(result);
  return compensationAnswerSchema.parse(metadata.message.metadata[COMPENSATION_URI]);
}

const payload = (answer: CompensationAnswer) =>
  answer.type === 'statement' ? Buffer.from(answer.jws.split('.')[1] ?? '', 'base64url').toString() : answer.type;
const stated = (answer: CompensationAnswer): Statement => statementSchema.parse(JSON.parse(payload(answer)));

async function statement(taskId: string): Promise<Statement> {
  for (;;) {
    const answer = await ask(taskId);
    if (answer.type === 'statement') return stated(answer);
    expect(answer).toMatchObject({ type: 'pending', reason: 'calls_under_way' });
    await sleep(50);
  }
}

it('answers "not yet" while a call is under way, begins no other one, and reverses what that call has done', async () => {
  await start('busy', 1500);
  const task = await buy('screws\nnuts', true);
  expect(await ask(task)).toEqual({ type: 'pending', reason: 'task_not_ended' });
  expect(await cancel(task)).toBe('TASK_STATE_CANCELED');
  expect(await ask(task)).toMatchObject({ type: 'pending', reason: 'calls_under_way' });
  expect(await statement(task)).toMatchObject({
    type: 'compensated',
    quiesced: true,
    effects: [{ outcome: 'reversed' }],
  });
  expect(agent.orders()).toEqual([{ item: 'screws', state: 'canceled', cancellations: 1 }]);
});

it('accounts after a kill for what it did before, and says the same after another kill', async () => {
  await start('killed', 700);
  const task = await buy('screws\nnuts\nbolts', true);
  while (!agent.orders().some(({ item }) => item === 'screws')) await sleep(20);
  await agent.kill();
  await agent.begin();
  expect(await cancel(task)).toBe('TASK_STATE_CANCELED');
  expect(agent.orders()).toMatchObject([{ item: 'screws', state: 'placed' }]);
  const first = payload(await ask(task));
  expect(JSON.parse(first)).toMatchObject({ type: 'compensated' });
  await agent.kill();
  await agent.begin();
  expect(payload(await ask(task))).toBe(first);
  expect(agent.orders().filter(({ state }) => state === 'placed')).toEqual([]);
  expect(agent.orders().find(({ item }) => item === 'screws')?.cancellations).toBe(1);
});

it('reverses once for many questions at the same time, and names what it cannot reverse', async () => {
  await start('many');
  const task = await buy('screws\nexpress nuts');
  const answers = await Promise.all(Array.from({ length: 8 }, () => ask(task)));
  expect(new Set(answers.map(payload)).size).toBe(1);
  expect(stated(answers[0] ?? { type: 'error', code: 'malformed' })).toMatchObject({
    type: 'not_compensated',
    effects: [{ outcome: 'reversed' }, { outcome: 'standing' }],
  });
  expect(agent.orders().map(({ cancellations }) => cancellations)).toEqual([1, 0]);
});

it('answers wrong questions with their code, changes nothing, and never takes one for work', async () => {
  await start('wrong');
  const task = await buy('screws');
  expect(await ask(task, { key: 'short' })).toMatchObject({ code: 'malformed' });
  expect(await ask(task, { organization: 'https://other.example' })).toMatchObject({ code: 'other_organization' });
  expect(await ask('no-such-task')).toMatchObject({ code: 'unknown_task' });
  const data = { type: 'compensate', organization: ORGANIZATION, taskId: task, key: KEY };
  expect(await agent.call('SendMessage', question(data), '')).toMatchObject({ error: { code: -32008 } });
  expect(agent.orders()).toEqual([{ item: 'screws', state: 'placed', cancellations: 0 }]);
  expect(await statement(task)).toMatchObject({ type: 'compensated' });
  const other = { key: 'x'.repeat(32) };
  expect(stated(await ask(task, other))).toEqual({ ...(await statement(task)), ...other });
  expect(agent.orders().map(({ cancellations }) => cancellations)).toEqual([1]);
});

it('declares that a task without effects needs no compensation', async () => {
  await start('idle');
  const task = await buy(' ');
  expect(await statement(task)).toMatchObject({ type: 'no_compensation_required', quiesced: true });
});
