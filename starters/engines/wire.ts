/** The contract's side that faces the harness: JSON-RPC on stdin and stdout. You need it for the tests only. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Result, Saga } from './order.ts';

export interface Orchestrator {
  readonly name: string;
  /** Keeps the saga, and runs it in the background. Again with the same id: the same saga. */
  start(saga: Saga): Promise<unknown>;
  /** Waits until it is over. */
  result(saga: string): Promise<Result>;
}

/** The engine has ended a saga whose inverse bounces, so that is kept beside it. YOURS: a task for a person. */
const bounceOf = (saga: string): string =>
  join(process.env.FINALITY_DATA_DIR ?? '.', `bounced-${createHash('sha256').update(saga).digest('hex')}`);

export function serve({ name, start, result }: Orchestrator): void {
  const capabilities = { workflows: ['order-payment-shipment'] };
  const answer = async (method: string, params: Saga & { readonly step?: string }): Promise<unknown> => {
    if (method === 'initialize') return { protocolVersion: '0.2', orchestrator: { name, version: '1' }, capabilities };
    const bounce = bounceOf(params.saga);
    if (method === 'saga.result')
      return existsSync(bounce) ? { state: 'escalated', open: [readFileSync(bounce, 'utf8')] } : result(params.saga);
    if (method === 'saga.bounced') {
      writeFileSync(bounce, params.step ?? '', { flush: true });
      return {};
    }
    if (method !== 'saga.start') throw new Error(`no method ${method}`);
    await start(params);
    return {};
  };
  const lines = createInterface({ input: process.stdin });
  lines.on('line', async (line) => {
    const { id, method, params } = JSON.parse(line) as { id: number; method: string; params: Saga };
    const reply = await answer(method, params).then(
      (done) => ({ result: done }),
      (error: Error) => ({ error: { code: -32011, message: error.message } }),
    );
    process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...reply })}\n`);
  });
  lines.on('close', () => process.exit(0));
}
