/**
 * Lets a mocked provider speak MCP (the Model Context Protocol) over streamable HTTP. A call of a tool becomes a request with the method `tool` and the tool's
 * name as its path, and the mock's response becomes the tool's result. `toolResult` goes the other way, and reads the result of a real MCP server.
 */

import { stringifyKeepingLongIntegers } from '../../io/exact-json.ts';
import { asText, isObject, leavesOf, parseUntrustedJson, valueAtDottedName, withField } from '../../io/values.ts';
import { isCreating, MCP_TOOL_METHOD, type Service } from '../effects-file/spec.ts';
import { jsonReply, type MockReply, type MockRequest, type RawReply, type RawRequest } from './request.ts';

export const MCP_VERSION = '2025-06-18';
/** The revision without `initialize`: each request says in `_meta` which revision it speaks. */
export const STATELESS_VERSION = '2026-07-28';
export const VERSION_KEY = 'io.modelcontextprotocol/protocolVersion';

/** Converts a `tools/call` message into a request. Returns undefined for any other message. */
export function toolRequest(raw: RawRequest): MockRequest | undefined {
  const text = raw.body.toString();
  const message = parseUntrustedJson(text);
  if (valueAtDottedName(message, 'method') !== 'tools/call') return undefined;
  const fields = valueAtDottedName(message, 'params.arguments');
  return {
    raw,
    text,
    method: MCP_TOOL_METHOD,
    path: asText(valueAtDottedName(message, 'params.name')) ?? '',
    fields: isObject(fields) ? fields : {},
  };
}

/** Builds the JSON-RPC response to `raw`. `stateless` has the fields that a result gets only if the request speaks the stateless revision. */
function responseTo(raw: RawRequest, member: { result?: object; error?: object }, stateless: object = {}): RawReply {
  const message = parseUntrustedJson(raw.body.toString());
  const meta = valueAtDottedName(message, 'params._meta');
  const isStateless = member.result !== undefined && isObject(meta) && VERSION_KEY in meta;
  const typed = isStateless ? { result: { resultType: 'complete', ...stateless, ...member.result } } : member;
  return jsonReply(200, { jsonrpc: '2.0', id: valueAtDottedName(message, 'id'), ...typed });
}

const UNCACHED = { ttlMs: 0, cacheScope: 'private' };

/** A refusal and a rate limit are both results with `isError`, which a caller must tell apart; a 5xx comes from the transport. */
export function toolReply(raw: RawRequest, { status, text, json = text }: MockReply): RawReply {
  if (status >= 500) return jsonReply(status, json);
  const content = [{ type: 'text', text: typeof json === 'string' ? json : stringifyKeepingLongIntegers(json) }];
  const structured = isObject(json) && !Array.isArray(json) ? { structuredContent: json } : {};
  return responseTo(raw, { result: { content, ...structured, isError: status >= 400 } });
}

/** The mock's answer to every message that calls no tool. */
export function mcpProtocolReply(service: Service, raw: RawRequest): RawReply {
  if (raw.method !== 'POST') return jsonReply(405, undefined);
  const message = parseUntrustedJson(raw.body.toString());
  if (valueAtDottedName(message, 'id') === undefined) return jsonReply(202, undefined);
  switch (valueAtDottedName(message, 'method')) {
    case 'initialize': {
      const protocolVersion = valueAtDottedName(message, 'params.protocolVersion') ?? MCP_VERSION;
      const serverInfo = { name: service.name, version: '1' };
      return responseTo(raw, { result: { protocolVersion, capabilities: { tools: {} }, serverInfo } });
    }
    case 'server/discover': {
      const _meta = { 'io.modelcontextprotocol/serverInfo': { name: service.name, version: '1' } };
      const result = { supportedVersions: [STATELESS_VERSION], capabilities: { tools: {} }, _meta };
      return responseTo(raw, { result }, UNCACHED);
    }
    case 'tools/list':
      return responseTo(raw, { result: { tools: toolsOf(service) } }, UNCACHED);
    case 'ping':
      return responseTo(raw, { result: {} });
    default:
      return responseTo(raw, { error: { code: -32601, message: 'Method not found' } });
  }
}

function toolsOf({ effects, routes, replies, key }: Service): readonly object[] {
  const keyField = key?.startsWith('header:') === false ? [key.slice(key.indexOf(':') + 1)] : [];
  const tool = (name: string, description: string, fields: readonly string[], isRead: boolean) => ({
    name,
    description,
    inputSchema: {
      type: 'object',
      properties: fields.reduce<unknown>((all, field) => withField(all, [field.replace(/\..*/, '')], {}), {}),
    },
    annotations: { readOnlyHint: isRead },
  });
  return [
    ...effects.flatMap(({ name, same, routes: own }) =>
      own.map(({ verb, path, with: example }) => {
        const isRead = verb === 'read' || verb === 'list';
        const about = isCreating(verb) || verb === 'list' ? (same === undefined ? [] : [same]) : ['id'];
        const fields = [...about, ...leavesOf(example).map(([field]) => field), ...(isRead ? [] : keyField)];
        return tool(path, `${verb} ${name}`, fields, isRead);
      }),
    ),
    ...Object.keys({ ...routes, ...replies }).map((route) =>
      tool(route.slice(`${MCP_TOOL_METHOD} `.length), route, [], true),
    ),
  ];
}

/** The JSON-RPC messages in a body, which is JSON or a stream of events. */
export function mcpMessagesIn(text: string): readonly unknown[] {
  const events = text
    .split(/\r?\n\r?\n/)
    .map((event) => [...event.matchAll(/^data: ?(.*)$/gm)].map(([, data]) => data));
  return [parseUntrustedJson(text), ...events.map((lines) => parseUntrustedJson(lines.join('\n')))];
}

export const mcpResponseIn = (text: string): unknown =>
  mcpMessagesIn(text).find(
    (message) => (valueAtDottedName(message, 'result') ?? valueAtDottedName(message, 'error')) !== undefined,
  );

export interface ToolResult {
  /** The outcome as an HTTP status: 200 for a success, 400 for `isError` and for an invalid call, and 500 for any other error. */
  readonly status: number;
  readonly text: string;
  readonly json: unknown;
}

export function toolResult(response: unknown): ToolResult {
  const result = valueAtDottedName(response, 'result');
  if (result === undefined) {
    const isInvalid = [-32600, -32601, -32602].includes(Number(valueAtDottedName(response, 'error.code')));
    return {
      status: isInvalid ? 400 : 500,
      text: asText(valueAtDottedName(response, 'error.message')) ?? '',
      json: undefined,
    };
  }
  if (valueAtDottedName(result, 'resultType') === 'input_required')
    return { status: 400, text: 'the tool asks for input, which the harness cannot give', json: undefined };
  const content = valueAtDottedName(result, 'content');
  const text = (Array.isArray(content) ? content : [])
    .map((part) => asText(valueAtDottedName(part, 'text')) ?? '')
    .join('\n');
  const json = valueAtDottedName(result, 'structuredContent') ?? parseUntrustedJson(text);
  return { status: valueAtDottedName(result, 'isError') === true ? 400 : 200, text, json };
}
