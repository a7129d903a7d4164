/**
 * Serves the decision log and the provider (`world`) over HTTP, at the two URLs that `initialize` names. A target posts JSON-RPC there,
 * and gets status 200 with a result or an error. Or it points a real REST client at the URLs (a `plain` request, see `plain-http.ts`),
 * and the status tells the outcome:
 *
 * | Outcome of a REST request                                          | Status                      |
 * | ------------------------------------------------------------------ | --------------------------- |
 * | the provider has accepted a payment or a reservation               | 201                         |
 * | the provider refuses permanently                                   | 402                         |
 * | the provider refuses for now, so a retry may succeed               | 503                         |
 * | a lookup finds no payment                                          | 404                         |
 * | any other result                                                   | 200                         |
 * | the params are invalid                                             | 400                         |
 * | the request conflicts with an earlier write                        | 409                         |
 * | any other definite error                                           | 503                         |
 * | an indefinite error, since any status would tell the client more   | none: the connection breaks |
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { fieldsOf } from '../../../io/fields.ts';
import { ERROR_CODES, isDefinite, type RpcError } from '../../../kit/contract/errors.ts';
import { CrashSurvivingServer, type ResponseWriter } from './outliving-server.ts';
import type { ServedResponse } from './peer.ts';
import { type ContractCall, parseHttpCall } from './plain-http.ts';

export type Serve = (method: string, params: unknown) => ServedResponse | Promise<ServedResponse>;

const BREAK_CONNECTION: ResponseWriter = null;

/** The base class listens, calls `answer` with each request, and keeps its port across the target's crashes. `base` is its URL. */
export class HarnessServer extends CrashSurvivingServer {
  private readonly serve: Serve;

  constructor(serve: Serve) {
    super();
    this.serve = serve;
  }

  get urls(): { readonly log: string; readonly world: string } {
    return { log: `${this.base}/log`, world: `${this.base}/world` };
  }

  protected async answer(request: IncomingMessage, body: string | undefined): Promise<ResponseWriter> {
    const asked = body === undefined ? undefined : parseHttpCall(request, body);
    if (asked === undefined) return reply(400, { jsonrpc: '2.0', id: null, error: NO_MESSAGE });
    const served = await this.serve(asked.method, asked.params);
    if (asked.kind === 'notification') return reply(202);
    if (served.kind === 'silence') return BREAK_CONNECTION;
    if (served.kind === 'error')
      return asked.kind === 'plain'
        ? restErrorResponse(served.error)
        : reply(200, { jsonrpc: '2.0', id: asked.id, error: served.error });
    const { result, after } = served;
    const answer =
      asked.kind === 'plain'
        ? reply(restStatusOf(asked, result), result)
        : reply(200, { jsonrpc: '2.0', id: asked.id, result });
    return (response) => {
      answer(response);
      /** `after` may kill the target. So it waits for `close`, which comes once the response is sent or the connection has ended. */
      if (after !== undefined) response.once('close', after);
    };
  }
}

const NO_MESSAGE: RpcError = {
  code: ERROR_CODES.parseError,
  message: 'no message of at most 1 MiB, and no such path',
};

function restErrorResponse(error: RpcError): ResponseWriter {
  const { code, data } = error;
  /** The log holds a decision already, and refuses the write without saying which decision that is. */
  const isAlreadyDecided = code === ERROR_CODES.refusedWithoutValue;
  if (!isDefinite(error) && !isAlreadyDecided) return BREAK_CONNECTION;
  if (code === ERROR_CODES.invalidParams) return reply(400, { error });
  const isConflict = isAlreadyDecided || data?.reasonCode === 'IDEMPOTENCY_KEY_REUSED';
  return reply(isConflict ? 409 : 503, { error });
}

/** `world.reserve`, `world.release` and `world.post` return `accepted`, and `final` with a refusal. `world.lookup` returns `found`. */
function restStatusOf({ method }: ContractCall, result: object): number {
  const { accepted, final: isPermanent, found } = fieldsOf(result);
  if (accepted === false) return isPermanent === true ? 402 : 503;
  if (found === false) return 404;
  return method === 'world.post' || method === 'world.reserve' ? 201 : 200;
}

const reply =
  (status: number, body?: object) =>
  (response: ServerResponse): void => {
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(body === undefined ? undefined : JSON.stringify(body));
  };
