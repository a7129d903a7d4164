/**
 * The HTTP client with which the harness calls a target. A broken target must not hang the harness, so every request ends: by its abort signal, at a limit of
 * bytes, or at a redirect, which is never followed.
 */

import { excerpt } from '../../model/excerpt.ts';
import { isListening } from './address.ts';
import { timeoutSignal } from './clock.ts';
import { fieldsOf } from './fields.ts';
import { MAX_WIRE_LINE_BYTES } from './lines.ts';

/** The server answered, with something that cannot be used. */
export class UnusableAnswer extends Error {}

export interface HttpAnswer {
  readonly status: number;
  readonly text: string;
}

export interface HttpOptions {
  readonly signal: AbortSignal;
  /** Is called with a description of what has arrived so far, for the message about a response that never ends. */
  readonly progress?: (soFar: string) => void;
}

export interface HttpRequest {
  readonly method: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The maximum size of the response in bytes. The default is `MAX_WIRE_LINE_BYTES`. */
  readonly most?: number;
  /** Returns true once enough of an endless response, such as a stream of events, has arrived. */
  readonly isEnough?: (soFar: string) => boolean;
  /** The last byte of the body waits for this, so that several requests arrive together also on a busy machine. */
  readonly beforeLastByte?: (() => Promise<void>) | undefined;
}

export const httpPostJson = (url: string, body: object, options: HttpOptions): Promise<HttpAnswer> =>
  sendHttpRequest(
    url,
    { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
    options,
  );

/** Rejects with {@link UnusableAnswer}, or with the reason why nothing came. */
export async function sendHttpRequest(
  url: string,
  { method, headers: extraHeaders = {}, body, most = MAX_WIRE_LINE_BYTES, isEnough, beforeLastByte }: HttpRequest,
  { signal, progress }: HttpOptions,
): Promise<HttpAnswer> {
  const { address, authorization } = withoutCredentials(url);
  const heldBody = body !== undefined && beforeLastByte !== undefined ? Buffer.from(body) : undefined;
  const response = await fetch(address, {
    method,
    redirect: 'manual',
    headers: { ...authorization, ...extraHeaders, ...(heldBody && { 'content-length': String(heldBody.length) }) },
    signal,
    ...(body === undefined ? {} : { body }),
    ...(heldBody && { body: inTwoParts(heldBody, beforeLastByte), duplex: 'half' }),
  });
  const { status, headers } = response;
  if (status >= 300 && status < 400) {
    void response.body?.cancel();
    const to = excerpt(headers.get('location') ?? 'nowhere');
    throw new UnusableAnswer(`HTTP ${status}, a redirect to ${to}; redirects are not followed: name that URL itself`);
  }
  const parts: Uint8Array[] = [];
  let length = 0;
  progress?.(`HTTP ${status} began, and no byte of its body came`);
  for await (const part of (response.body ?? []) as AsyncIterable<Uint8Array>) {
    length += part.length;
    /** Leaving the loop cancels the rest. */
    if (length > most)
      throw new UnusableAnswer(`HTTP ${status} with more than ${most} bytes, the most that an answer may have`);
    parts.push(part);
    progress?.(`HTTP ${status} began, and after ${length} bytes its body has no end`);
    if (isEnough?.(Buffer.concat(parts).toString('utf8')) === true) break;
  }
  try {
    return { status, text: new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(parts)) };
  } catch {
    throw new UnusableAnswer(`HTTP ${status} with a body that is not UTF-8`);
  }
}

async function* inTwoParts(bytes: Buffer, between: HttpRequest['beforeLastByte']): AsyncGenerator<Uint8Array> {
  yield bytes.subarray(0, -1);
  await between?.();
  yield bytes.subarray(-1);
}

/** `fetch` refuses a URL with a user and a password. They go into the header that they stand for. */
function withoutCredentials(url: string) {
  const address = new URL(url);
  const { username, password } = address;
  if (username === '' && password === '') return { address, authorization: {} };
  [address.username, address.password] = ['', ''];
  const pair = Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64');
  return { address, authorization: { authorization: `Basic ${pair}` } };
}

/** Whether a server answers anything at all at this URL. */
export async function respondsAt(url: string, withinMs: number): Promise<boolean> {
  const { address, authorization } = withoutCredentials(url);
  try {
    const signal = timeoutSignal(withinMs);
    const response = await fetch(address, { redirect: 'manual', headers: authorization, signal });
    void response.body?.cancel();
    return true;
  } catch (error) {
    /** A timeout proves nothing: a server may leave a GET open, and a busy harness may miss a refusal. So the port is tried instead. */
    if (fieldsOf(error).name !== 'TimeoutError') return false;
    const { hostname, port, protocol } = address;
    return isListening({
      host: hostname.replace(/^\[|\]$/g, ''),
      port: Number(port || (protocol === 'https:' ? 443 : 80)),
    });
  }
}

/** Returns why a request has failed. The error of `fetch` only says that it failed, and has the reason in its `cause`. */
export function reasonOfFetchError(error: unknown): string {
  const { message, cause } = fieldsOf(error);
  return String(fieldsOf(cause).message || (message ?? error));
}
