/** A decision log as an HTTP server, in the form in which sinks call one (docs/adapter.md). See README.md. */
import type { IncomingMessage } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { identityOf, openDecisionLog } from 'composite-finality/log';
import { CALLER_OPTIONS, demandFrom } from './callers.ts';
import { type Members, optionsBy, type Plain, RpcError, serve, warn } from './rpc.ts';

const USAGE = 'log-server --store sqlite:FILE|postgres://…|etcd://HOST:PORT --callers FILE|--under-test [--port PORT]';
const { values } = optionsBy(USAGE, () =>
  parseArgs({
    options: {
      store: { type: 'string', default: process.env.FINALITY_LOG_STORE ?? '' },
      port: { type: 'string', default: '0' },
      ...CALLER_OPTIONS,
    },
  }),
);
const demand = demandFrom(values, ['coordinator', 'service']);
const log = await openDecisionLog(values.store).catch((error: Error) => {
  warn(`--store: ${error.message}`);
  process.exit(2);
});

/** Each read and write of `log` throws if the store has another one by then. */
const registerId = await identityOf(log);

/** After a pause, most waiting requests have been given up. Node.js sees that two turns of its event loop later. */
async function hasCallerGone({ socket }: IncomingMessage): Promise<boolean> {
  await nextTurn();
  await nextTurn();
  return socket.destroyed || socket.readableEnded;
}

async function handle(method: string, params: Members, request: IncomingMessage): Promise<object> {
  const { compositeId, compositeDigest, value, writer, role } = params;
  demand(request, 'coordinator', 'service');
  if (method === 'log.cas' && value === 'COMMIT') demand(request, 'coordinator');
  if (method === 'initialize') {
    const about = { log: { name: 'log server', version: '1' }, capabilities: { checksWriters: true } };
    return { protocolVersion: '0.1', logId: 'log-server', ...about };
  }
  if (method === 'log.settings') return { settings: (await log.settings?.()) ?? [] };
  if (method !== 'log.read' && method !== 'log.cas') throw new RpcError(-32601, `there is no ${method}`);
  if (typeof compositeId !== 'string' || typeof compositeDigest !== 'string')
    throw new RpcError(-32602, 'compositeId and compositeDigest are texts');
  const register = { compositeId, compositeDigest };
  if (await hasCallerGone(request)) throw new RpcError(-32010, 'the caller has gone');
  if (method === 'log.read') return { ...(await log.read(register)), registerId };
  if (typeof writer !== 'string' || (value !== 'ABORT' && (value !== 'COMMIT' || role === 'child')))
    throw new RpcError(-32602, 'writer is a text, and value is ABORT or, for a coordinator, COMMIT');
  const written = await log.write(register, value, { name: writer, role: role === 'child' ? role : 'coordinator' });
  if (written.outcome === 'won') return { outcome: 'won', value, registerId };
  if (written.value === undefined) throw new RpcError(-32021, 'refused: the register is taken');
  return { ...written, registerId };
}

const plain: Plain = ({ method, url = '' }, body) => {
  const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
  const [, id] = /\/composites\/([^/]+)\/decision$/.exec(pathname) ?? [];
  if (id === undefined) return undefined;
  const params = { ...body, compositeId: decodeURIComponent(id), compositeDigest: searchParams.get('digest') };
  return { method: method === 'GET' ? 'log.read' : 'log.cas', params };
};

async function stop(): Promise<void> {
  await log.close?.();
  process.exit(0);
}

process.once('SIGTERM', stop).once('SIGINT', stop);
serve(Number(values.port), handle, plain);
