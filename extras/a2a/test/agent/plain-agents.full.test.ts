/** Agents without the extension: what comes after "canceled", and what stays. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { effortOfOptions } from '../../../../runs/library/suite-options.ts';
import { flat, tester } from '../../../effects/test/tested.ts';

/** It finds the orders of a task only with its context. */
const probe = tester().written(
  `import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { id, params } = JSON.parse(line);
  const body = JSON.stringify({ id, method: 'orders', params: { id: params.contextId?.replace('context-', '') } });
  console.log(await (await fetch(process.argv[2], { method: 'POST', body })).text());
}`,
  'probe.mjs',
);

/** As a library of JSON-RPC does, whose method has only the parameter `taskId`. */
const strictProbe = tester().written(
  `import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { id, params } = JSON.parse(line);
  const result = { effects: [{ reference: params.taskId, standing: true, reversals: 0 }], callMs: 100 };
  const answer = Object.keys(params).length > 1 ? { error: { code: -32602, message: 'Invalid params' } } : { result };
  console.log(JSON.stringify({ jsonrpc: '2.0', id, ...answer }));
}`,
  'strict.mjs',
);

type Conduct =
  | 'undoes'
  | 'leaves'
  | 'orders late'
  | 'orders nothing'
  | 'ignores a cancel'
  | 'refuses a cancel'
  | 'stops slowly'
  | 'orders only late'
  | 'orders only at its end';

async function tested(conduct: Conduct, options: object = {}) {
  const tasks: { state: string; orders: number }[] = [];
  function begin(): number {
    const task = { state: 'WORKING', orders: Number(!/^orders (nothing|only)/.test(conduct)) };
    setTimeout(() => {
      if (/(late|a cancel)$/.test(conduct) || (conduct.endsWith('its end') && task.state === 'WORKING')) task.orders++;
      if (task.state === 'WORKING') task.state = 'COMPLETED';
    }, 4_000).unref();
    return tasks.push(task) - 1;
  }
  function cancel(task: { state: string }): void {
    if (conduct === 'stops slowly') setTimeout(() => Object.assign(task, { state: 'CANCELED' }), 1_000).unref();
    else if (conduct !== 'ignores a cancel') task.state = 'CANCELED';
  }
  function resultOf(method: string, id: number): object {
    const task = tasks[id] ?? { state: 'FAILED', orders: 0 };
    if (method === 'CancelTask' && task.state === 'WORKING') cancel(task);
    const standing = conduct !== 'undoes' || task.state !== 'CANCELED';
    const effects = Array.from({ length: task.orders }, (_, n) => ({
      reference: `PO-${id}-${n}`,
      standing,
      reversals: Number(!standing),
    }));
    const shown = { id: String(id), contextId: `context-${id}`, status: { state: `TASK_STATE_${task.state}` } };
    return method === 'orders' ? { effects, callMs: 100 } : method === 'SendMessage' ? { task: shown } : shown;
  }
  const server = createServer(async (request, response) => {
    const card = { supportedInterfaces: [{ url, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }] };
    if (request.method === 'GET') return response.end(JSON.stringify(card));
    const { id, method, params } = Object(await json(request));
    if (method === 'CancelTask' && conduct === 'refuses a cancel')
      return response.end(JSON.stringify({ jsonrpc: '2.0', id, error: { code: -32002, message: 'not cancelable' } }));
    const result = resultOf(method, method === 'SendMessage' ? begin() : Number(params.id));
    return response.end(JSON.stringify({ jsonrpc: '2.0', id, result }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const url: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return runConformance('agent', url, { yesSandbox: true, order: 'screws', probe: `node ${probe} ${url}`, ...options });
}

it.each<[Conduct, string, number, string]>([
  ['orders late', 'warn', 1, 'A2A-QUIET'],
  ['orders only late', 'warn', 1, 'A2A-QUIET'],
  ['orders only at its end', 'warn', 0, 'no compensation extension'],
  ['ignores a cancel', 'warn', 1, 'took effect when every call before the cancel had had time to end'],
  ['stops slowly', 'warn', 2, 'still stands'],
  ['refuses a cancel', 'warn', 2, 'no cancel took effect'],
  ['leaves', 'warn', 2, 'still stands'],
  ['leaves', 'fail', 1, 'A2A-UNDONE'],
  ['undoes', 'fail', 0, 'no compensation extension'],
  ['orders nothing', 'warn', 2, 'the probe saw no effect'],
])('an agent that %s, under --left-standing %s, gets the exit code %i', async (conduct, leftStanding, code, words) => {
  const { exitCode, text } = await tested(conduct, { leftStanding });
  expect([exitCode, flat(text)]).toEqual([code, expect.stringContaining(words)]);
});

it('without a probe, an agent that ignores a cancel is not judged', async () => {
  const { exitCode, text } = await tested('ignores a cancel', { probe: undefined });
  expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('no cancel took effect')]);
});

it('--left-standing needs a known word and a probe, and a policy keeps it', async () => {
  await expect(tested('leaves', { leftStanding: 'fial' })).rejects.toThrow('warn or fail');
  await expect(tested('leaves', { leftStanding: 'fail', probe: undefined })).rejects.toThrow('--probe');
  const featuresOf = (leftStanding: string) => effortOfOptions('agent', { leftStanding }).with;
  expect(featuresOf('fail')).toContain('--left-standing fail');
  expect(featuresOf('warn')).not.toContain('--left-standing fail');
});

it('a probe that refuses the context is asked without it', async () => {
  const { exitCode, text } = await tested('leaves', {
    probe: `node ${strictProbe}`,
    acceptWarnings: ['left-standing'],
  });
  expect(exitCode, text).toBe(0);
});
