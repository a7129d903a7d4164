/** The journal of a real orchestrator that is killed while it undoes a payment, as it lies on the disk. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';
import { seen } from './journal-words.ts';

const STARTER = fileURLToPath(new URL('../../../../starters/saga.ts', import.meta.url));
/** With the members that it leaves out. */
const WORKFLOW = readWorkflowDocument(
  readFileSync(new URL('../../../../examples/workflows/order-payment-shipment.workflow.json', import.meta.url)),
);

const folder = mkdtempSync(join(tmpdir(), 'finality-killed-'));
/** There is nothing to ship. Nobody answers the call that undoes the payment, as long as `isDeaf`. */
let isDeaf = true;
const undone = new Set<string>();
const services = createServer((request, response) => {
  const [, step = '', inverse] = (request.url ?? '').split('/');
  const say = (status: number, body: object) => response.writeHead(status).end(JSON.stringify(body));
  if (inverse !== undefined && isDeaf) services.emit('asked to undo');
  else if (inverse !== undefined) {
    undone.add(step);
    say(200, {});
  } else if (step === 'shipment') say(409, { error: 'no stock' });
  else say(200, { id: `${step}-1`, state: undone.has(step) ? 'reversed' : 'committed' });
});
const orchestrators: ChildProcess[] = [];
afterAll(() => {
  for (const each of orchestrators) each.kill('SIGKILL');
  services.closeAllConnections();
  services.close();
  rmSync(folder, { recursive: true, force: true });
});

function started(): ChildProcess {
  const env = { ...process.env, FINALITY_DATA_DIR: folder };
  const child = spawn(process.execPath, [STARTER], { env, stdio: ['pipe', 'pipe', 'inherit'] });
  orchestrators.push(child);
  return child;
}
const view = () => {
  const now = Date.now();
  return seen([readFileSync(join(folder, 'sagas.ndjson'), 'utf8')], { now: now + 600_000 });
};

test('says that nobody knows whether the payment is undone, and after its restart that all is settled', async () => {
  await new Promise<void>((resolve) => services.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(services.address() as AddressInfo).port}`;
  const isAskedToUndo = once(services, 'asked to undo');
  const first = started();
  const params = { saga: 'S-17', workflow: WORKFLOW.ok && WORKFLOW.value, url };
  first.stdin?.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'saga.start', params })}\n`);
  await isAskedToUndo;
  first.kill('SIGKILL');

  const [saga] = view().sagas;
  expect(saga?.needs[0]).toMatchObject({ kind: 'inverse unknown', step: 'payment' });
  expect(saga?.steps.map(({ effect }) => effect)).toEqual(['stands', 'reversal unknown', 'none']);
  expect(saga?.commands[0]).toMatchObject({ command: 'ask', provider: 'payments', remoteId: 'payment-1' });
  expect(saga).toMatchObject({ owner: 'order operations', hasWorkflow: true });

  isDeaf = false;
  started();
  await expect.poll(() => view().counts.settled.compensated, { timeout: 60_000, interval: 200 }).toBe(1);
});
