/**
 * Reads an HTTP request as a call of the contract. The request is a JSON-RPC message, or its *plain* equivalent in the style of REST, which
 * has the idempotency key in a header, as providers do. `log` is the decision log, and `world` is the contract's name for the provider.
 */

import type { IncomingMessage } from 'node:http';
import { parseJsonOrUndefined } from '../../../../model/lenient.ts';

export interface ContractCall {
  readonly kind: 'call' | 'notification' | 'plain';
  readonly id: unknown;
  readonly method: string;
  readonly params: unknown;
}

type Body = Readonly<Record<string, unknown>>;

/** Undefined if the request has neither form. */
export function parseHttpCall(
  { method = 'GET', url = '/', headers }: IncomingMessage,
  text: string,
): ContractCall | undefined {
  const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
  const body = bodyIn(text);
  if (body === undefined) return undefined;
  if (method === 'POST' && (pathname === '/log' || pathname === '/world')) return messageIn(body);
  const key = headers['idempotency-key'];
  const given = typeof key === 'string' ? { idempotencyKey: key, ...body } : body;
  for (const { verb, path, to, params } of PLAIN) {
    const match = verb === method ? path.exec(pathname) : null;
    if (match !== null)
      return { kind: 'plain', id: null, method: to, params: params(decodeSegment(match[1]), given, searchParams) };
  }
  return undefined;
}

interface Route {
  readonly verb: string;
  readonly path: RegExp;
  readonly to: string;
  readonly params: (id: string, body: Body, query: URLSearchParams) => object;
}

const query = (from: URLSearchParams, ...names: readonly string[]): object =>
  Object.fromEntries(names.flatMap((name) => (from.has(name) ? [[name, from.get(name)]] : [])));

const PLAIN: readonly Route[] = [
  {
    verb: 'GET',
    path: /^\/log\/composites\/([^/]+)\/decision$/,
    to: 'log.read',
    params: (compositeId, _, from) => ({ compositeId, compositeDigest: from.get('digest') ?? '' }),
  },
  {
    verb: 'POST',
    path: /^\/log\/composites\/([^/]+)\/decision$/,
    to: 'log.cas',
    params: (compositeId, body, from) => ({ compositeId, compositeDigest: from.get('digest') ?? '', ...body }),
  },
  { verb: 'POST', path: /^\/world\/reservations$/, to: 'world.reserve', params: (_, body) => body },
  {
    verb: 'DELETE',
    path: /^\/world\/reservations\/([^/]+)$/,
    to: 'world.release',
    params: (reservationId, body) => ({ idempotencyKey: `release ${reservationId}`, ...body, reservationId }),
  },
  { verb: 'POST', path: /^\/world\/effects$/, to: 'world.post', params: (_, body) => body },
  {
    verb: 'GET',
    path: /^\/world\/effects$/,
    to: 'world.lookup',
    params: (_, __, from) => query(from, 'idempotencyKey', 'providerReference'),
  },
];

function messageIn({ id, method, params }: Body): ContractCall | undefined {
  if (typeof method !== 'string') return undefined;
  return { kind: id === undefined ? 'notification' : 'call', id, method, params };
}

function bodyIn(text: string): Body | undefined {
  const given = text === '' ? {} : parseJsonOrUndefined(text);
  return typeof given === 'object' && given !== null && !Array.isArray(given) ? (given as Body) : undefined;
}

function decodeSegment(text: string | undefined): string {
  try {
    return decodeURIComponent(text ?? '');
  } catch {
    return '';
  }
}
