/**
 * A saga on Restate, under test. It needs a Restate server on this machine; RESTATE_INGRESS_URL and RESTATE_ADMIN_URL say
 * where, if not at the usual ports.
 *
 *     finality test saga stdio:"node restate.ts"
 *     finality test saga stdio:"node restate.ts at-first"     # order-at-first.ts, which can charge twice
 */
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import * as restate from '@restatedev/restate-sdk';
import { type Engine, placeOrder, type Saga } from './order.ts';
import { placeOrderAtFirst } from './order-at-first.ts';
import * as services from './services.ts';
import { serve } from './wire.ts';

const engineOf = (ctx: restate.WorkflowContext): Engine => ({
  send: (call) => ctx.run('send', () => services.send(call)),
  read: (url) => ctx.run('read', () => services.read(url)),
  note: (withTicket) => ctx.run('note', () => services.note(withTicket)),
  call: (...call) => ctx.run('call', () => services.call(...call), { maxRetryAttempts: 3 }),
  sleep: (ms) => ctx.sleep(ms),
});
const isAtFirst = process.argv[2] === 'at-first';

const ingress = process.env.RESTATE_INGRESS_URL ?? 'http://127.0.0.1:8080';
const admin = process.env.RESTATE_ADMIN_URL ?? 'http://127.0.0.1:9070';
const dataDir = process.env.FINALITY_DATA_DIR ?? '.';
/** Each data folder has a service of its own, at the port where the server looks for it after a restart. */
const name = `order-${basename(dataDir)}`.replace(/[^\w-]/g, '-');
const portFile = join(dataDir, 'port');
const isKnown = existsSync(portFile);

/** How the server looks for a process that is gone: soon at first, and for about a week. Then it pauses the saga. */
const retryPolicy = { initialInterval: 100, exponentiationFactor: 1.15, maxInterval: 10_000, maxAttempts: 60_000 };

/** Restate knows an id only while it keeps the saga's record, by default for a day. A later repeat of the order would pay again. */
const workflowRetention = { days: 365 };

async function main(): Promise<void> {
  /** YOURS: set `identityKeys` before other machines can reach this process. Without them it obeys every caller. */
  const handler = restate.createEndpointHandler({
    services: [
      restate.workflow({
        name,
        handlers: {
          run: (ctx: restate.WorkflowContext, saga: Saga) =>
            (isAtFirst ? placeOrderAtFirst : placeOrder)(engineOf(ctx), saga),
        },
        options: { retryPolicy, workflowRetention },
      }),
    ],
    /** stdout is for answers. */
    logger: ({ level }, ...words) => {
      if (level === 'error') process.stderr.write(`${words.join(' ')}\n`);
    },
  });
  const server = createServer(handler).listen(isKnown ? Number(readFileSync(portFile, 'utf8')) : 0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  if (!isKnown) {
    await ask(`${admin}/deployments`, { uri: `http://127.0.0.1:${port}` });
    writeFileSync(portFile, String(port), { flush: true });
  }
  serve({
    name: 'Restate',
    start: (saga) => ask(`${ingress}/${name}/${encodeURIComponent(saga.saga)}/run/send`, saga),
    result: (saga) => ask(`${ingress}/restate/workflow/${name}/${encodeURIComponent(saga)}/attach`),
  });
}

async function ask<T>(url: string, body?: object): Promise<T> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, body && { method: 'POST', headers, body: JSON.stringify(body) });
  /** 409: the saga has begun already. */
  if (!response.ok && response.status !== 409) throw new Error(`${url}: ${response.status} ${await response.text()}`);
  return (await response.json()) as T;
}

void main();
