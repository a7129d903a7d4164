/** What an agent on the official SDK answers about a task that it has forgotten how to cancel, with a real process and a real SIGKILL. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { afterAll, afterEach, expect, it } from 'vitest';
import * as z from 'zod';
import { Hotel } from '../../../../examples/a2a/sdk-agent/hotel.ts';
import { freePort } from '../../../../test/free-port.ts';
import { testSdkAgent } from './sdk-agent-run.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
/** Inside the repository, so that the program finds its packages. */
const folder = mkdtempSync(join(root, 'node_modules', '.sdk-agent-'));
const program = join(folder, 'main.mjs');
buildSync({
  absWorkingDir: process.cwd(),
  entryPoints: [join(root, 'examples/a2a/sdk-agent/main.ts')],
  outfile: program,
  packages: 'external',
  bundle: true,
  format: 'esm',
  platform: 'node',
});
const port = await freePort();
const taskSchema = z.object({ id: z.string(), status: z.object({ state: z.string() }) });

let said = '';
let agent: ChildProcess | undefined;
async function start(data: string): Promise<void> {
  const args = ['--port', String(port), '--data', join(folder, data), '--ms-per-step', '400'];
  const started = spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  agent = started;
  said = '';
  started.stdout.on('data', (text) => {
    said += String(text);
  });
  await once(started.stdout, 'data');
}
async function kill(): Promise<void> {
  if (agent === undefined) return;
  const over = once(agent, 'exit');
  agent.kill('SIGKILL');
  await over;
  agent = undefined;
}
afterEach(kill);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function call(method: string, params: object): Promise<unknown> {
  const headers = { 'content-type': 'application/json', 'a2a-version': '1.0' };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const response = await fetch(`http://127.0.0.1:${port}/`, { method: 'POST', headers, body });
  return z.object({ result: z.unknown() }).parse(await response.json()).result;
}
const stateAfter = async (method: string, id: string) => taskSchema.parse(await call(method, { id })).status.state;

/** Has a trip booked; returns when the hotel has the booking, and the agent is still at work. */
async function booked(hotel: Hotel): Promise<string> {
  const message = { messageId: 'm', role: 'ROLE_USER', parts: [{ text: 'Two nights in Turin' }] };
  const answer = await call('SendMessage', { message, configuration: { returnImmediately: true } });
  const { id } = z.object({ task: taskSchema }).parse(answer).task;
  while (hotel.bookings().length === 0) await sleep(10);
  return id;
}

it('cancels its booking if it is still the process that has made it', async () => {
  await start('alive');
  const hotel = new Hotel(join(folder, 'alive', 'hotel'));
  const task = await booked(hotel);
  expect(await stateAfter('CancelTask', task)).toBe('TASK_STATE_CANCELED');
  expect(said).toContain(`asked to cancel ${task}`);
  expect(hotel.bookings()).toMatchObject([{ reference: task, cancellations: 1 }]);
});

it('says "canceled" twice after kill -9 and a restart, never asks the executor, and the booking stands', async () => {
  await start('killed');
  const hotel = new Hotel(join(folder, 'killed', 'hotel'));
  const task = await booked(hotel);
  await kill();
  await start('killed');
  expect(await stateAfter('GetTask', task)).toBe('TASK_STATE_WORKING');
  expect(await stateAfter('CancelTask', task)).toBe('TASK_STATE_CANCELED');
  expect(await stateAfter('CancelTask', task)).toBe('TASK_STATE_CANCELED');
  expect(said).not.toContain('asked to cancel');
  expect(hotel.bookings()).toMatchObject([{ reference: task, cancellations: 0 }]);
});

it('keeps the clauses that apply, and the report shows the booking and what delegators have to do', async () => {
  const page = join(folder, 'report.html');
  const { code, out } = await testSdkAgent(page);
  expect([code, out]).toEqual([2, expect.stringContaining('[left-standing]')]);
  const text = out.replace(/\s+/g, ' ');
  expect(text).toMatch(/what to find out: its canceled tasks left HB-/);
  expect(text).toContain('its card does not declare the compensation extension');
  expect(readFileSync(page, 'utf8')).toMatch(/HB-\w+ still stands/);
});
