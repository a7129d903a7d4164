/** Publishes one message for an order over gRPC, and retries after an error. With STYLE=wrong, each try has a new key. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from './bus.mjs';

const [order] = process.argv.slice(2);
for (let tries = 0; tries < 5; tries++) {
  const key = process.env.STYLE === 'wrong' ? randomUUID() : order;
  const response = await call('Publish', { key, order }).catch(() => undefined);
  if (response !== undefined) process.exit(0);
  await sleep(200);
}
process.exit(75);
