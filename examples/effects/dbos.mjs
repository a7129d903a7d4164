// The workflow `order-at-first.ts` of the DBOS starter, without the adapter that `finality test saga` needs.
import { DBOS } from '@dbos-inc/dbos-sdk';
import { placeOrderAtFirst } from '../../starters/engines/order-at-first.ts';
import { call } from '../../starters/engines/services.ts';

const { SHOP_URL, DATABASE_URL } = process.env;
const saga = process.argv[2];

const engine = { call: DBOS.registerStep(call, { name: 'call', retriesAllowed: true, maxAttempts: 3 }) };
const order = DBOS.registerWorkflow(() => placeOrderAtFirst(engine, { saga, url: SHOP_URL }), { name: 'order' });

// Each order has an executor of its own, so that no other run continues its workflow.
DBOS.setConfig({ name: saga, systemDatabaseUrl: DATABASE_URL, executorID: saga, logLevel: 'error' });
await DBOS.launch();
const { state } = await (await DBOS.startWorkflow(order, { workflowID: saga })()).getResult();
process.exit(state === 'success' ? 0 : 2);
