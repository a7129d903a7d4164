/**
 * Adapts each form of a sink's option `log` to a `RpcCallee`, through which the kit makes the calls `log.read` and `log.cas`. The log may be an HTTP URL, the
 * URL of a store, or a `DecisionLog` object. A sink only ever writes ABORT. `registerId` is the identity of the log.
 */
import type { IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';
import type { DecisionLog, FromLog, Register, Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { Refusal, type RpcError } from '../../../conformance/kit/contract/errors.ts';
import { settingsInLogResponse } from '../../../conformance/kit/settings-watch.ts';
import type { SinkOptions } from '../../../conformance/kit/sink/options.ts';

export interface RpcCallee {
  call(method: string, params: object): Promise<unknown>;
  /** Absent for a log that is given as an object without settings. */
  settings?(): Promise<readonly Setting[]>;
  close?(): Promise<void>;
}

const MOST_CONNECTIONS = 128;

/** Sends JSON-RPC by POST, over connections that stay open. A user and a password in the URL are sent as credentials. */
export async function httpCalleeAt(url: string, timeoutMs: number): Promise<RpcCallee> {
  if (!URL.canParse(url)) throw new Error('the URL of the decision log cannot be read: write http://HOST:PORT/PATH');
  const { Agent, request } = await (url.startsWith('https:') ? import('node:https') : import('node:http'));
  const agent = new Agent({ keepAlive: true, timeout: timeoutMs, maxSockets: MOST_CONNECTIONS });
  const options = { agent, method: 'POST', headers: { 'content-type': 'application/json' } };
  return {
    async call(method, params) {
      const sent = request(url, options);
      /** The agent's own timeout ends only idle connections: on a reused one, the server's `Keep-Alive` replaces it. */
      const late = setTimeout(() => sent.destroy(new Error(`no answer within ${timeoutMs} ms`)), timeoutMs);
      try {
        const response = await new Promise<IncomingMessage>((resolve, reject) => {
          sent.on('response', resolve).on('error', reject);
          sent.end(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }));
        });
        const { result, error } = Object(await json(response).catch(() => undefined));
        if (result !== undefined) return result;
        throw error ? new Refusal(error as RpcError) : new Error(`HTTP ${response.statusCode}, and no result`);
      } finally {
        clearTimeout(late);
      }
    },
    close: async () => agent.destroy(),
  };
}

function calleeOf(log: Exclude<SinkOptions['log'], string>): RpcCallee {
  /** A log may leave its identity out of the response to a write. If its reads have one, a read then supplies it. */
  let hasNamedReads = false;
  const nameIn = (answer: FromLog): string => log.identity ?? answer.registerId ?? '';
  async function read(register: Register): Promise<object> {
    const held = await log.read(register);
    hasNamedReads ||= held.registerId !== undefined;
    return { ...held, registerId: nameIn(held) };
  }
  return {
    ...(log.settings && { settings: log.settings.bind(log) }),
    async call(method, params) {
      const { writer: name, compositeId, compositeDigest } = params as Register & { readonly writer: string };
      const register = { compositeId, compositeDigest };
      if (method === 'log.read') return read(register);
      const written = await log.write(register, 'ABORT', { name, role: 'child' });
      const [{ outcome }, registerId] = [written, nameIn(written)];
      const value = written.outcome === 'won' ? 'ABORT' : written.value;
      const needsRead = value === undefined || (registerId === '' && hasNamedReads);
      return needsRead ? { ...(await read(register)), outcome } : { outcome, value, registerId };
    },
  };
}

/** Checks the URL now, but opens the store only at the first call that finds it running, so that a sink can post and release while the store is away. */
async function calleeInStore(url: string, timeoutMs: number): Promise<RpcCallee> {
  const { openDecisionLog } = await import('../log/open-log.ts');
  if (!url.startsWith('sqlite:')) (await import('../log/reach.ts')).parseLogUrl(url);
  let log: DecisionLog | undefined;
  let opening: Promise<RpcCallee> | undefined;
  async function open(): Promise<RpcCallee> {
    log ??= await openDecisionLog(url, { timeoutMs });
    return calleeOf(log);
  }
  function opened(): Promise<RpcCallee> {
    opening ??= open().catch((error) => {
      opening = undefined;
      throw error;
    });
    return opening;
  }
  return {
    call: async (method, params) => (await opened()).call(method, params),
    settings: async () => (await (await opened()).settings?.()) ?? [],
    close: async () => log?.close?.(),
  };
}

/** A log that is given as an object stays open. If it names itself nowhere, it is trusted to be the same one at every start. */
export async function calleeForLog(log: SinkOptions['log'], timeoutMs: number): Promise<RpcCallee> {
  if (typeof log !== 'string') return calleeOf(log);
  if (!/^https?:\/\//.test(log)) return calleeInStore(log, timeoutMs);
  const server = await httpCalleeAt(log, timeoutMs);
  return { ...server, settings: () => settingsInLogResponse(server.call('log.settings', {})) };
}
