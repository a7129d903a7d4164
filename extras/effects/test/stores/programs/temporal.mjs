/** `bundle` builds `workflow.mjs`, and `work` is its worker. `start ORDER` runs it once for the order, and waits for its result. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

const [verb, order] = process.argv.slice(2);
const { TEMPORAL_ADDRESS: address, TASK_QUEUE: taskQueue, BANK_URL } = process.env;

async function charge(key) {
  const response = await fetch(`${BANK_URL}/charges`, {
    method: 'POST',
    headers: { 'idempotency-key': key },
    body: '{}',
  });
  if (!response.ok && response.status !== 402) throw new Error(`the bank answered ${response.status}`);
  return response.ok;
}

if (verb === 'bundle') {
  const { bundleWorkflowCode } = await import('@temporalio/worker');
  writeFileSync('bundle.js', (await bundleWorkflowCode({ workflowsPath: resolve('workflow.mjs') })).code);
} else if (verb === 'work') {
  const { NativeConnection, Worker } = await import('@temporalio/worker');
  const connection = await NativeConnection.connect({ address });
  const options = { connection, taskQueue, workflowBundle: { codePath: 'bundle.js' }, activities: { charge } };
  await (await Worker.create(options)).run();
} else {
  const { Client, Connection, WorkflowExecutionAlreadyStartedError } = await import('@temporalio/client');
  const { workflow } = new Client({ connection: await Connection.connect({ address }) });
  const options = { taskQueue, workflowId: order, args: [order], workflowIdReusePolicy: 'REJECT_DUPLICATE' };
  await workflow.start('pay', options).catch((error) => {
    if (!(error instanceof WorkflowExecutionAlreadyStartedError)) throw error;
  });
  process.exit((await workflow.getHandle(order).result()) ? 0 : 1);
}
