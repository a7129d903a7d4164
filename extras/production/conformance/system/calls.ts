/**
 * Sends a JSON-RPC request over HTTP to a process of the system. `request` never rejects, since a process may be killed at any moment: a timeout, a broken
 * connection or an unreadable body becomes an error response. `tools/call` goes to the MCP path.
 */

import * as z from 'zod';
import { timeoutSignal } from '../../../../conformance/io/clock.ts';
import { reasonOfFetchError, sendHttpRequest } from '../../../../conformance/io/http-request.ts';
import { ERROR_CODES, type RpcError } from '../../../../conformance/kit/contract/errors.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { parseJsonOrUndefined } from '../../../../model/lenient.ts';
import type { Member } from './member.ts';

export type RpcFields = Readonly<Record<string, unknown>>;
export type RpcAnswer =
  { readonly kind: 'result'; readonly result: RpcFields } | { readonly kind: 'error'; readonly error: RpcError };

export const errorResponse = (code: number, message: string): RpcAnswer => ({
  kind: 'error',
  error: { code, message },
});

export const NOT_JSON_RPC_SUFFIX = 'which is no JSON-RPC answer';

const answerSchema = z.union([
  z.object({ result: z.looseObject({}) }),
  z.object({ error: z.looseObject({ code: z.int(), message: z.string().default('') }) }),
]);

/** An MCP server may answer with a stream of events, of which the last one is the answer. */
function answerIn(text: string): RpcAnswer | undefined {
  const read = answerSchema.safeParse(
    parseJsonOrUndefined([...text.matchAll(/^data:(.+)$/gm)].at(-1)?.[1] ?? text),
  ).data;
  return read && ('result' in read ? { kind: 'result', result: read.result } : { kind: 'error', error: read.error });
}

export async function request({ port }: Member, method: string, params: object, timeoutMs: number): Promise<RpcAnswer> {
  const url = `http://127.0.0.1:${port}/${method === 'tools/call' ? 'mcp' : ''}`;
  const headers = { 'content-type': 'application/json', accept: 'application/json, text/event-stream' };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const signal = timeoutSignal(timeoutMs);
  try {
    const { status, text } = await sendHttpRequest(url, { method: 'POST', headers, body }, { signal });
    const quoted = JSON.stringify(excerpt(text));
    return (
      answerIn(text) ?? errorResponse(ERROR_CODES.indefinite, `HTTP ${status} with ${quoted}, ${NOT_JSON_RPC_SUFFIX}`)
    );
  } catch (error) {
    return errorResponse(
      ERROR_CODES.noReply,
      signal.aborted ? `no answer in ${timeoutMs} ms (--call-timeout)` : reasonOfFetchError(error),
    );
  }
}
