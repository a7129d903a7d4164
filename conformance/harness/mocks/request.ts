/**
 * The types and helpers for a request that a program sends to a mock, and for the response. A request arrives as bytes (`RawRequest`), is parsed into fields
 * (`MockRequest`), and is matched to a route of the effects file (`matchToRoute`, which gives a `MockCall`). A call of an MCP tool takes the same forms.
 */

import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { stringifyKeepingLongIntegers } from '../../io/exact-json.ts';
import { asText, valueAtDottedName } from '../../io/values.ts';
import { type EffectSpec, MCP_TOOL_METHOD, type RouteSpec, type Service } from '../effects-file/spec.ts';
import { type Body, bodyOf, formFields } from './body.ts';

export interface RawRequest {
  readonly method: string;
  /** The path with its query. */
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface MockRequest extends Body {
  readonly raw: RawRequest;
  readonly method: string;
  readonly path: string;
  /** The fields of the query and the body, or the arguments of the tool. */
  readonly fields: Readonly<Record<string, unknown>>;
}

export interface RawReply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface MockReply {
  readonly status: number;
  readonly json: unknown;
  /** If set, this text is sent in the place of the JSON. */
  readonly text?: string | undefined;
  readonly headers?: IncomingHttpHeaders;
  /** What the response means, for a report, if its status does not tell: for example, the error of JSON-RPC in a 200. */
  readonly summaryForReport?: string;
  /** What an upstream sent: it is passed on as it is. */
  readonly raw?: RawReply;
}

/** A request that has been matched to a route of an effect. */
export interface MockCall {
  readonly request: MockRequest;
  readonly effect: EffectSpec;
  readonly route: RouteSpec;
  /** The request's fields and the parameters of its path. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** The `:id` of its path, or the field that the route names as `by`. */
  readonly id: string | undefined;
}

export function httpRequest(raw: RawRequest): MockRequest {
  const [path = '', query = ''] = raw.url.split(/\?(.*)/s);
  const body = bodyOf(raw.headers, raw.body);
  return { ...body, raw, method: raw.method, path, fields: { ...formFields(query), ...body.fields } };
}

export function jsonReply(status: number, json: unknown): RawReply {
  const headers = { 'content-type': 'application/json', ...(status === 429 ? { 'retry-after': '1' } : {}) };
  return {
    status,
    headers,
    body: Buffer.from(status === 204 || json === undefined ? '' : stringifyKeepingLongIntegers(json)),
  };
}

export function httpReply({ status, json, text, headers, raw }: MockReply): RawReply {
  if (raw !== undefined) return raw;
  const plain = jsonReply(status, json);
  return {
    status,
    headers: { ...plain.headers, ...headers },
    body: text === undefined ? plain.body : Buffer.from(text),
  };
}

/** A colon begins a parameter only at the start of a segment: in `{id}:refund` it is text. */
const PARAMETER = /((?<=^|\/):\w+|\{\w+\})/g;

/** The parameters of the path, or undefined if the request is not for this route. */
export function pathParametersOf(
  route: Pick<RouteSpec, 'method' | 'path'>,
  { method, path }: MockRequest,
): Readonly<Record<string, string>> | undefined {
  if (route.method !== method) return undefined;
  if (method === MCP_TOOL_METHOD) return route.path === path ? {} : undefined;
  const segments = (text: string) => text.replace(/\?.*/s, '').replace(/\/$/, '').split('/');
  const [wanted, given] = [segments(route.path), segments(path)];
  if (wanted.length !== given.length) return undefined;
  const parameters: [string, string][] = [];
  for (const [index, segment] of wanted.entries()) {
    const value = given[index] ?? '';
    const names = segment.match(PARAMETER) ?? [];
    const parts = segment
      .split(PARAMETER)
      .map((part, at) => (at % 2 === 1 ? '(.*)' : RegExp.escape(decodeUrlPart(part))));
    const found = new RegExp(`^${parts.join('')}$`, 's').exec(decodeUrlPart(value));
    if (found === null) return undefined;
    for (const [at, name] of names.entries()) parameters.push([name.replace(/\W/g, ''), found[at + 1] ?? '']);
  }
  return Object.fromEntries(parameters);
}

/** More than the parameters of any path can add to a rank. */
const CONDITION_BONUS = 100;

/**
 * Of several routes that fit, the one with the lowest rank wins. A condition (`when`) counts most. After that, each parameter adds 1 to
 * the rank, and a segment that has nothing but parameters adds 1 more. So `/pay_:id` wins over `/:id`.
 */
export function matchToRoute({ effects }: Service, request: MockRequest): MockCall | undefined {
  const fitting = effects.flatMap((effect) =>
    effect.routes.flatMap((route) => {
      const parameters = pathParametersOf(route, request);
      const fields = { ...request.fields, ...parameters };
      const isMet = Object.entries(route.when ?? {}).every(
        ([name, is]) => asText(valueAtDottedName(fields, name)) === asText(is),
      );
      if (parameters === undefined || !isMet) return [];
      const open = route.path.split(/[/?]/).filter((each) => each !== '' && each.replace(PARAMETER, '') === '');
      const rank = open.length + Object.keys(parameters).length - (route.when === undefined ? 0 : CONDITION_BONUS);
      const id = route.by === undefined ? parameters.id : (asText(valueAtDottedName(fields, route.by)) ?? '');
      return [{ rank, call: { request, effect, route, fields, id } }];
    }),
  );
  return fitting.sort((a, b) => a.rank - b.rank)[0]?.call;
}

/**
 * Returns the request's idempotency key, or null. `place` is `header:NAME`, `body:FIELD` or `argument:NAME`. A header may be a quoted string, as in the IETF's
 * draft for `Idempotency-Key`.
 */
export function idempotencyKeyIn(place: string | undefined, { raw, fields }: MockRequest): string | null {
  if (place === undefined) return null;
  const name = place.slice(place.indexOf(':') + 1);
  const key = asText(place.startsWith('header:') ? raw.headers[name.toLowerCase()] : valueAtDottedName(fields, name));
  return key?.replace(/^"(.*)"$/, '$1') || null;
}

/** A response that cannot have a body gets no length of ours (RFC 9110, 8.6). */
export function send(response: ServerResponse, { status, headers, body }: RawReply): void {
  const hasBody = response.req.method !== 'HEAD' && status !== 204 && status !== 304;
  response.writeHead(status, hasBody ? { ...headers, 'content-length': body.length } : headers).end(body);
}

/** Sends the head and half of the body, and then closes the connection. */
export function sendHalfAndClose(response: ServerResponse, { status, headers, body }: RawReply): void {
  if (body.length === 0) return void response.destroy();
  response.writeHead(status, { ...headers, 'content-length': body.length });
  response.write(body.subarray(0, body.length >> 1), () => response.socket?.end());
}
