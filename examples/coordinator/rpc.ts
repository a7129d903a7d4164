/** JSON-RPC over HTTP, as the contracts have it: one POST for each request. */
import { createServer, type IncomingMessage, type RequestListener, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

export type Members = Readonly<Record<string, unknown>>;

const TIMEOUT_MS = 5_000;
const MAX_BYTES = 1 << 20;
/** The code of a call without the right token. It is sent as a definite error, with the status 401. */
export const UNAUTHORIZED = -32001;

export const warn = (line: string): void => void process.stderr.write(`${line}\n`);

/** What `read` makes of the command line. `--help` and a wrong option print the usage, and end the process. */
export function optionsBy<Options>(usage: string, read: () => Options): Options {
  if (process.argv.includes('--help') || process.argv.includes('-h')) {
    process.stdout.write(`usage: ${usage}\n`);
    process.exit(0);
  }
  try {
    return read();
  } catch (error) {
    warn(`error: ${Object(error).message}\nusage: ${usage}`);
    process.exit(2);
  }
}

export class RpcError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export async function call(url: string, method: string, params: object, timeoutMs = TIMEOUT_MS): Promise<Members> {
  const send = url.startsWith('https:') ? (await import('node:https')).request : request;
  const headers = { 'content-type': 'application/json' };
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    send(url, { method: 'POST', headers, signal: AbortSignal.timeout(timeoutMs) }, resolve)
      .on('error', reject)
      .end(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })),
  );
  const { result, error } = (await json(response)) as { readonly result?: Members; readonly error?: RpcError };
  if (result === undefined)
    throw new RpcError(error?.code ?? -32011, error?.message ?? `HTTP ${response.statusCode}, and no result`);
  return result;
}

/** A request without `method` in its body is no JSON-RPC message; `plain` says which call it stands for, if any. */
export type Plain = (request: IncomingMessage, body: Members) => { method: string; params: Members } | undefined;

type Handle = (method: string, params: Members, request: IncomingMessage) => Promise<object>;

export const serve = (port: number, handle: Handle, plain?: Plain): void => listen(port, answering(handle, plain));

/** An error without a code of JSON-RPC, such as an {@link RpcError} has, is indefinite. */
export function answering(handle: Handle, plain?: Plain): RequestListener {
  return async (request, response) => {
    const send = (status: number, body: object) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    let id: unknown = null;
    let isPlain = false;
    try {
      const body = await bodyOf(request);
      const twin = body.method === undefined ? plain?.(request, body) : undefined;
      const { method, params } = twin ?? body;
      [id, isPlain] = [body.id ?? null, twin !== undefined];
      if (typeof method !== 'string') throw new RpcError(-32600, 'POST a JSON-RPC request');
      const result = await handle(method, Object(params), request);
      send(200, isPlain ? result : { jsonrpc: '2.0', id, result });
    } catch (thrown) {
      const { code: given, data } = Object(thrown);
      const code = Number.isInteger(given) && given < 0 ? given : -32011;
      const error = { code, message: thrown instanceof Error ? thrown.message : String(thrown), data };
      if (code === UNAUTHORIZED) send(401, { jsonrpc: '2.0', id, error: { ...error, data: { kind: 'definite' } } });
      else if (!isPlain) send(200, { jsonrpc: '2.0', id, error });
      /** In plain HTTP a status means that nothing happened, and a broken connection that the outcome is unknown. */ else if (
        code === -32011
      )
        response.destroy();
      else send(code === -32021 ? 409 : 400, { error });
    }
  };
}

/** Listens on loopback, and prints its URL as the first line. */
export function listen(port: number, listener: RequestListener): void {
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    warn('error: --port is a number from 0 to 65535');
    process.exit(2);
  }
  const server = createServer(listener).once('error', ({ message }) => {
    warn(`error: ${message}; give another --port`);
    process.exit(1);
  });
  server.listen(port, '127.0.0.1', () =>
    process.stdout.write(`http://127.0.0.1:${(server.address() as AddressInfo).port}\n`),
  );
}

async function bodyOf(request: IncomingMessage): Promise<Members> {
  let text = '';
  for await (const part of request.setEncoding('utf8')) {
    text += part;
    if (text.length > MAX_BYTES) throw new RpcError(-32600, 'the request is longer than 1 MiB');
  }
  try {
    return Object(JSON.parse(text || '{}'));
  } catch {
    throw new RpcError(-32700, 'the request is not JSON');
  }
}
