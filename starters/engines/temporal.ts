/**
 * A saga on Temporal, under test. It needs a Temporal server; TEMPORAL_ADDRESS says where.
 *
 *     finality test saga stdio:"node temporal.ts"
 *     finality test saga stdio:"node temporal.ts at-first"     # order-at-first.ts, which can charge twice
 *
 * Each start bundles the workflow, which takes seconds, unless TEMPORAL_WORKFLOW_BUNDLE names a file with the result of
 * `bundleWorkflowCode`.
 */
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client, Connection, WorkflowExecutionAlreadyStartedError } from '@temporalio/client';
import { NativeConnection, Worker } from '@temporalio/worker';
import * as services from './services.ts';
import type * as workflows from './temporal-workflow.ts';
import { serve } from './wire.ts';

const address = process.env.TEMPORAL_ADDRESS ?? 'localhost:7233';
/** Each data folder has a task queue of its own, so that no other process continues its sagas. */
const taskQueue = basename(process.env.FINALITY_DATA_DIR ?? 'orders');
const idOf = (saga: string) => `${taskQueue}/${saga}`;
const workflow: keyof typeof workflows = process.argv[2] === 'at-first' ? 'orderAtFirst' : 'order';
const codePath = process.env.TEMPORAL_WORKFLOW_BUNDLE;
const code =
  codePath === undefined
    ? { workflowsPath: fileURLToPath(new URL('./temporal-workflow.ts', import.meta.url)) }
    : { workflowBundle: { codePath } };
/** How long Temporal waits for a worker that was killed, before the next one gets the saga. Its default is 10 seconds. */
const TAKE_OVER = '2 seconds';

async function main(): Promise<void> {
  const worker = await Worker.create({
    connection: await NativeConnection.connect({ address }),
    taskQueue,
    ...code,
    activities: services,
    stickyQueueScheduleToStartTimeout: TAKE_OVER,
  });
  const running = worker.run();
  const client = new Client({ connection: await Connection.connect({ address }) });
  serve({
    name: 'Temporal',
    start: async (saga) => {
      const options = { taskQueue, workflowId: idOf(saga.saga), workflowIdReusePolicy: 'REJECT_DUPLICATE' } as const;
      try {
        await client.workflow.start<typeof workflows.order>(workflow, {
          ...options,
          workflowTaskTimeout: TAKE_OVER,
          args: [saga],
        });
      } catch (error) {
        if (!(error instanceof WorkflowExecutionAlreadyStartedError)) throw error;
      }
    },
    result: (saga) => client.workflow.getHandle<typeof workflows.order>(idOf(saga)).result(),
  });
  await running;
}

void main();
