/**
 * A saga on DBOS, under test. It needs PostgreSQL; DBOS_SYSTEM_DATABASE_URL has its URL.
 *
 *     finality test saga stdio:"node dbos.ts"
 *     finality test saga stdio:"node dbos.ts at-first"     # order-at-first.ts, which can charge twice
 */
import { basename } from 'node:path';
import { DBOS } from '@dbos-inc/dbos-sdk';
import { type Engine, placeOrder, type Result, type Saga } from './order.ts';
import { placeOrderAtFirst } from './order-at-first.ts';
import * as services from './services.ts';
import { serve } from './wire.ts';

const engine: Engine = {
  send: DBOS.registerStep(services.send, { name: 'send' }),
  read: DBOS.registerStep(services.read, { name: 'read' }),
  note: DBOS.registerStep(services.note, { name: 'note' }),
  call: DBOS.registerStep(services.call, { name: 'call', retriesAllowed: true, maxAttempts: 3 }),
  sleep: (ms) => DBOS.sleep(ms),
};
const isAtFirst = process.argv[2] === 'at-first';
const order = DBOS.registerWorkflow((saga: Saga) => (isAtFirst ? placeOrderAtFirst : placeOrder)(engine, saga), {
  name: 'order',
});

/** Each data folder is an application of its own, so that no other process continues its sagas. */
const name = basename(process.env.FINALITY_DATA_DIR ?? 'orders');
const idOf = (saga: string) => `${name}/${saga}`;
/** stdout is for answers. */
const log = (entry: unknown) => void process.stderr.write(`${String(entry)}\n`);

DBOS.setConfig({
  name,
  systemDatabaseUrl: process.env.DBOS_SYSTEM_DATABASE_URL ?? 'postgresql://postgres@127.0.0.1/dbos',
  executorID: name,
  logger: { debug: () => {}, info: () => {}, warn: log, error: log },
});
DBOS.launch().then(() =>
  serve({
    name: 'DBOS',
    start: (saga) => DBOS.startWorkflow(order, { workflowID: idOf(saga.saga) })(saga),
    result: (saga) => DBOS.retrieveWorkflow<Result>(idOf(saga)).getResult({ pollingIntervalMs: 100 }),
  }),
);
