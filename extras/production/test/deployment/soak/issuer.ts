/** The PED of a soak, which approves every refund. It runs in the test's process, and has no faults. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { answering, type Members } from '../../../../../examples/coordinator/rpc.ts';
import type { Compensation } from '../../../../../extras/production/issuer/issuer.ts';
import type { ProductionSite } from '../site.ts';
import { refundIdOf, VALID_MS } from './orders.ts';

/** Issues and stages the refund of an order at a sink. Each attempt has a handle of its own. */
export function issueRefund(
  site: ProductionSite,
  parent: string,
  sinkId: string,
  attempt: number,
): Promise<Compensation> {
  const names = { compositeId: refundIdOf(parent, attempt), parent, sinkId, childId: sinkId };
  return site.compensation({ ...names, act: { cents: -100 }, validMs: VALID_MS });
}

/** Resolves with its URL. It ends with the test. */
export async function startIssuer(site: ProductionSite): Promise<string> {
  async function respond(method: string, { compositeId, childId, attempt }: Members): Promise<object> {
    if (method === 'ped.check') return { current: true };
    return issueRefund(site, String(compositeId), String(childId), Number(attempt));
  }
  const server = createServer(answering(respond));
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
