/**
 * The HTTP server of the sidecar, which serves a sink. `POST /` takes JSON-RPC, as the adapter contract defines it. `POST /sink/prepare` and similar paths
 * take the params alone. Their errors are problem+json (RFC 9457, CEF-COD-08), as is every refusal before a method is reached.
 */
import { type IncomingMessage, type RequestListener, STATUS_CODES } from 'node:http';
import { jsonParseLosesDigits } from '../../../../conformance/io/exact-json.ts';
import { MAX_WIRE_LINE_BYTES } from '../../../../conformance/io/lines.ts';
import { isTooDeep, MAX_NESTING } from '../../../../conformance/io/values.ts';
import { ERROR_CODES, isDefinite, type RpcError } from '../../../../conformance/kit/contract/errors.ts';
import type { Caller, Recognise } from '../../callers.ts';
import { hasCallerGone } from './caller-gone.ts';

type JsonObject = Readonly<Record<string, unknown>>;

/** Writes one line of the sidecar's log. `written` is called once it has left the process, or with the error. */
export type Report = (
  level: 'info' | 'warn' | 'error',
  message: string,
  facts?: object,
  written?: (error?: Error | null) => void,
) => void;

export interface Served {
  handle(method: string, params: unknown): Promise<object>;
  isServing(): boolean;
  /** False while its last alert could not be written. */
  canAlert(): boolean;
  /** Maps an Authorization header to its caller, the coordinator or the service. It is undefined only under test, where anyone may call anything. */
  readonly recognise: Recognise | undefined;
  readonly report: Report;
}

interface HttpResponse {
  readonly status: number;
  readonly body: object;
  readonly headers?: Readonly<Record<string, string>>;
}

const problem = (
  status: number,
  detail: string,
  members: object = {},
  headers: HttpResponse['headers'] = {},
): HttpResponse => ({
  status,
  body: { type: 'about:blank', title: STATUS_CODES[status], status, detail, kind: 'definite', ...members },
  headers: { 'content-type': 'application/problem+json', ...headers },
});

const METHODS_OF_BOTH_CALLERS = ['initialize', 'sink.status'];
/** The service is the user's program beside the sidecar. `world.event` passes on a webhook of the provider. */
const METHODS_OF_THE_SERVICE = ['sink.stage', 'sink.revoke', 'sink.list', 'sink.settle', 'world.event'];

/** The coordinator cannot stage, so it has no say in what the act is (CEF-PRE-02). */
const mayCall = (caller: Caller, method: string): boolean =>
  METHODS_OF_BOTH_CALLERS.includes(method) || METHODS_OF_THE_SERVICE.includes(method) === (caller === 'service');

const LOSES_DIGITS_MESSAGE = 'act: a number has more digits than its digest can keep (RFC 8785); write it as a text';
/** A coordinator retries these. So one that it has given up on is dropped, and a backlog costs no work. */
const METHODS_THAT_ARE_RETRIED: readonly string[] = ['sink.prepare', 'sink.commit', 'sink.abort', 'sink.compensate'];
const TOO_DEEP = `the request is nested more than ${MAX_NESTING} levels deep`;
const RETRY_SOON = { 'retry-after': '1' };
const HOLD = { type: 'urn:composite-finality:EF-048', title: 'DECISION_LOG_UNREACHABLE', kind: 'indefinite' };

function problemOf(error: RpcError): HttpResponse {
  const { code, message, data } = error;
  if (code === ERROR_CODES.methodNotFound) return problem(404, message);
  if (code === ERROR_CODES.invalidParams || code === ERROR_CODES.parseError) return problem(400, message);
  return isDefinite(error)
    ? problem(503, message, data, RETRY_SOON)
    : problem(500, message, { ...data, kind: 'indefinite' });
}

/** The result or the error of a call. */
type CallOutcome = { readonly result: JsonObject } | { readonly error: RpcError };

function plainReply(outcome: CallOutcome): HttpResponse {
  if ('error' in outcome) return problemOf(outcome.error);
  if (outcome.result.decision !== 'HOLD') return { status: 200, body: outcome.result };
  return problem(
    503,
    'the decision log cannot be reached; the promise stands',
    { ...HOLD, ...outcome.result },
    RETRY_SOON,
  );
}

/** Reads the body, or returns undefined if it is too long. The rest is then read and dropped, so that the caller gets its response. */
function bytesOf(request: IncomingMessage): Promise<Buffer | undefined> {
  const parts: Buffer[] = [];
  let length = 0;
  return new Promise((resolve, reject) => {
    request.on('data', (part: Buffer) => {
      length += part.length;
      if (length <= MAX_WIRE_LINE_BYTES) parts.push(part);
    });
    request
      .on('end', () => resolve(length > MAX_WIRE_LINE_BYTES ? undefined : Buffer.concat(parts)))
      .on('error', reject);
  });
}

const UTF_8 = new TextDecoder('utf-8', { fatal: true });

function objectIn(bytes: Buffer): JsonObject | undefined {
  try {
    const value = JSON.parse(UTF_8.decode(bytes));
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

export function listenerFor({ handle, isServing, canAlert, recognise, report }: Served): RequestListener {
  function refuse(request: IncomingMessage, reply: HttpResponse): HttpResponse {
    report('warn', 'a call was refused', { status: reply.status, from: request.socket.remoteAddress });
    return reply;
  }

  async function call(method: string, params: unknown): Promise<CallOutcome> {
    const began = performance.now();
    const outcome: CallOutcome = await handle(method, params).then(
      (result) => ({ result: result as JsonObject }),
      ({ code, message, data }) => ({ error: { code: Number(code) || ERROR_CODES.indefinite, message, data } }),
    );
    const { decision, state, reasonCode, code } = Object(
      'error' in outcome ? { ...outcome.error, ...outcome.error.data } : outcome.result,
    );
    const { compositeId, childId } = code === ERROR_CODES.invalidParams ? Object() : Object(params);
    const ms = Math.round(performance.now() - began);
    report('info', 'answered', { method, compositeId, childId, answer: decision ?? state, reasonCode, code, ms });
    return outcome;
  }

  async function replyTo(request: IncomingMessage): Promise<HttpResponse> {
    const [path = ''] = (request.url ?? '').split('?');
    if (!isServing()) return problem(503, 'the sidecar is shutting down', {}, RETRY_SOON);
    if (path === '/health')
      return canAlert()
        ? { status: 200, body: { status: 'ok' } }
        : problem(503, 'an alert cannot be written to stderr');
    const caller = recognise?.(request.headers.authorization);
    if (recognise !== undefined && caller === undefined) {
      const detail = 'send "Authorization: Bearer TOKEN" with a token of the file of callers';
      return refuse(request, problem(401, detail, {}, { 'www-authenticate': 'Bearer' }));
    }
    if (request.method !== 'POST') return problem(405, 'POST a request, or GET /health', {}, { allow: 'POST' });
    const bytes = await bytesOf(request);
    if (bytes === undefined) return problem(413, `a request has at most ${MAX_WIRE_LINE_BYTES} bytes`);
    const body = objectIn(bytes);
    const inForm = (outcome: CallOutcome): HttpResponse =>
      path === '/' ? { status: 200, body: { jsonrpc: '2.0', id: body?.id ?? null, ...outcome } } : plainReply(outcome);
    if (body === undefined)
      return inForm({ error: { code: ERROR_CODES.parseError, message: 'the body is no JSON object in UTF-8' } });
    if (isTooDeep(body)) return inForm({ error: { code: ERROR_CODES.invalidParams, message: TOO_DEEP } });
    const { method, params } = path === '/' ? body : { method: path.slice(1).replace('/', '.'), params: body };
    if (typeof method !== 'string')
      return inForm({ error: { code: ERROR_CODES.invalidRequest, message: 'a request has a method' } });
    if (caller !== undefined && !mayCall(caller, method))
      return refuse(request, problem(403, `the ${caller} may not call ${method}`));
    if (
      method === 'sink.stage' &&
      jsonParseLosesDigits(UTF_8.decode(bytes), path === '/' ? ['params', 'act'] : ['act'])
    )
      return inForm({ error: { code: ERROR_CODES.invalidParams, message: LOSES_DIGITS_MESSAGE } });
    if (METHODS_THAT_ARE_RETRIED.includes(method) && (await hasCallerGone(request)))
      return problem(503, 'the caller has gone');
    return inForm(await call(method, params));
  }

  return (request, response) => {
    const send = ({ status, body, headers }: HttpResponse) => {
      const text = JSON.stringify(body);
      const own = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) };
      response.writeHead(status, { ...own, ...headers, ...(isServing() ? {} : { connection: 'close' }) }).end(text);
    };
    replyTo(request)
      .then(send)
      .catch(() => response.destroy());
  };
}
