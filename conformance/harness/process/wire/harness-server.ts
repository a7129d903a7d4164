/**
 * The decision log and the provider (`world`) over HTTP: JSON-RPC posted to the two URLs that `initialize` names, and plain HTTP
 * for a real client whose base URL is set to them.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ERROR_CODES, isDefinite, type RpcError } from '../../../kit/contract/errors.ts';
import { type Answered, OutlivingServer } from './outliving-server.ts';
import type { Served } from './peer.ts';
import { type Asked, askedIn } from './plain-http.ts';

export type Serve = (method: string, params: unknown) => Served | Promise<Served>;

export class HarnessServer extends OutlivingServer {
  private readonly serve: Serve;

  constructor(serve: Serve) {
    super();
    this.serve = serve;
  }

  get urls(): { readonly log: string; readonly world: string } {
    return { log: `${this.base}/log`, world: `${this.base}/world` };
  }

  protected async answer(request: IncomingMessage, body: string | undefined): Promise<Answered> {
    const asked = body === undefined ? undefined : askedIn(request, body);
    if (asked === undefined) return reply(400, { jsonrpc: '2.0', id: null, error: NO_MESSAGE });
    const served = await this.serve(asked.method, asked.params);
    if (asked.kind === 'notification') return reply(202);
    if (served.kind === 'silence') return null;
    if (served.kind === 'error')
      return asked.kind === 'plain'
        ? plainError(served.error)
        : reply(200, { jsonrpc: '2.0', id: asked.id, error: served.error });
    const { result, after } = served;
    const answer =
      asked.kind === 'plain'
        ? reply(statusOf(asked, result), result)
        : reply(200, { jsonrpc: '2.0', id: asked.id, result });
    return (response) => {
      answer(response);
      /** On receipt of the reply: once it is on its way. */
      if (after !== undefined) response.once('close', after);
    };
  }
}

const NO_MESSAGE: RpcError = {
  code: ERROR_CODES.parseError,
  message: 'no message of at most 1 MiB, and no such path',
};

/** What a provider's client sees: a status, or no answer at all if the outcome is unknown. */
function plainError(error: RpcError): Answered {
  const { code, data } = error;
  if (!isDefinite(error) && code !== ERROR_CODES.refusedWithoutValue) return null;
  const isConflict = code === ERROR_CODES.refusedWithoutValue || data?.reasonCode === 'IDEMPOTENCY_KEY_REUSED';
  return reply(code === ERROR_CODES.invalidParams ? 400 : isConflict ? 409 : 503, { error });
}

function statusOf({ method }: Asked, result: object): number {
  const { accepted, final, found } = result as Readonly<Record<string, unknown>>;
  if (accepted === false) return final === true ? 402 : 503;
  if (found === false) return 404;
  return method === 'world.post' || method === 'world.reserve' ? 201 : 200;
}

const reply =
  (status: number, body?: object) =>
  (response: ServerResponse): void => {
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(body === undefined ? undefined : JSON.stringify(body));
  };
