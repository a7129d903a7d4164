/** Parses a request that arrives at the mock agent, and checks that it has the form that the extension demands (clause A2A-REQUEST). */

import type { IncomingHttpHeaders } from 'node:http';
import * as z from 'zod';
import { EXTENSIONS_HEADER_03, methodOfVersion1For } from '../../../conformance/harness/process/wire/a2a-0-3.ts';
import { COMPENSATION_URI, compensationRequestSchema, revocationSchema } from '../../../model/delegation/extension.ts';
import { parseJsonOrUndefined } from '../../../model/lenient.ts';
import { ORGANIZATION } from './cards.ts';

const text = z.string().max(1024).nullish();
const metadata = z.record(z.string(), z.unknown()).nullish();
const messageSchema = z.object({
  messageId: z.string().min(1).max(1024),
  taskId: text,
  contextId: text,
  extensions: z.array(z.string()).nullish(),
  metadata,
});
const callSchema = z.object({
  id: z.union([z.string(), z.number()]),
  method: z.string(),
  params: z
    .object({ id: text, tenant: text, contextId: text, metadata, message: messageSchema.optional() })
    .prefault({}),
});
type RpcCall = z.infer<typeof callSchema>;

export interface A2aRequest extends RpcCall {
  /** True for a request of A2A 0.3. `method` has the name of 1.0 all the same. */
  readonly isEarlier: boolean;
  /** The data of the extension, if it has any. */
  readonly data?: { readonly taskId: string; readonly key: string };
}

/** Returns the request, or a string that says what is wrong with it. */
export function readRequest(headers: IncomingHttpHeaders, body: string): A2aRequest | string {
  const call = callSchema.safeParse(parseJsonOrUndefined(body));
  if (!call.success) return `a request that is no JSON-RPC call of A2A${placeOf(call.error)}`;
  const methodIn10 = methodOfVersion1For(call.data.method);
  const request = { ...call.data, method: methodIn10 ?? call.data.method, isEarlier: methodIn10 !== undefined };
  const { id, message, metadata: cancelMetadata } = request.params;
  const extensionData = (request.method === 'CancelTask' ? cancelMetadata : message?.metadata)?.[COMPENSATION_URI];
  if (extensionData === undefined) return request;

  const what = message === undefined ? 'a cancel' : 'a question';
  const { data, error } = (message === undefined ? revocationSchema : compensationRequestSchema).safeParse(
    extensionData,
  );
  if (error !== undefined) return `${what} whose data do not fit the schema${placeOf(error)}`;
  const header = request.isEarlier ? EXTENSIONS_HEADER_03 : 'a2a-extensions';
  if (
    !String(headers[header])
      .split(/\s*,\s*/)
      .includes(COMPENSATION_URI)
  )
    return `${what} that does not name the extension in the header ${header}`;
  if (data.organization !== ORGANIZATION) return `${what} that names the organization ${data.organization}`;
  if (message === undefined) return data.taskId === id ? { ...request, data } : 'a cancel with data of another task';
  if (message.extensions?.includes(COMPENSATION_URI) !== true)
    return 'a question that does not name the extension in message.extensions';
  if (message.taskId || message.contextId) return 'a question whose message has a taskId or a contextId';
  return { ...request, data };
}

function placeOf({ issues: [issue] }: z.ZodError): string {
  return issue === undefined || issue.path.length === 0 ? '' : ` at "${issue.path.join('.')}"`;
}
