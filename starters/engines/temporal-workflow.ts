/** What Temporal runs in its sandbox: no I/O but through activities. */
import { proxyActivities, sleep } from '@temporalio/workflow';
import { type Engine, placeOrder, type Result, type Saga } from './order.ts';
import { placeOrderAtFirst } from './order-at-first.ts';
import type * as services from './services.ts';

/** YOURS: longer than your slowest call. Temporal notices the death of a worker only when this time is over. */
const startToCloseTimeout = '3 seconds';
const { read, note } = proxyActivities<typeof services>({ startToCloseTimeout });
const { call } = proxyActivities<typeof services>({ startToCloseTimeout, retry: { maximumAttempts: 3 } });
/** Temporal must not repeat this by itself. If a worker dies during it, it is unknown whether the call was sent. */
const { send } = proxyActivities<typeof services>({ startToCloseTimeout, retry: { maximumAttempts: 1 } });

const engine: Engine = {
  read,
  /** No ticket: the single attempt does its job, also if `note` and `send` run on different workers. */
  note: () => note(),
  call,
  sleep,
  send: (each) => send(each).catch(() => ({ is: 'unknown' })),
};

export const order = (saga: Saga): Promise<Result> => placeOrder(engine, saga);
export const orderAtFirst = (saga: Saga): Promise<Result> => placeOrderAtFirst(engine, saga);
