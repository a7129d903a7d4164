/**
 * Encodes the calls of hooks in any language, and decodes their responses. docs/hooks.md specifies both formats. Over HTTP, a call is a form that is
 * posted to `/reserve`, `/post` and so on, and the status is the outcome. Over stdio, a call is the line `7 post key=…&act=…`, and the response is a
 * line such as `7 done REFERENCE`.
 */

import * as http from 'node:http';
import { text } from 'node:stream/consumers';
import { excerpt } from '../../../model/excerpt.ts';
import { setStallTolerantTimeout } from '../../io/clock.ts';
import type { Thrown } from '../../io/thrown.ts';
import { isObject, leavesOf, valueAtDottedName } from '../../io/values.ts';
import { parentKeyOf, vendorFieldsOfCall } from '../sink/hook-names.ts';
import { type HookCall, type HookName, hookFor, OUTCOMES, type Outcome, refuseLongReference } from '../sink/hooks.ts';

/** The response to one call of a hook, over any transport. */
export interface HookResponse {
  readonly outcome: Outcome;
  /** The provider's id for the reservation or the effect. */
  readonly reference?: string;
  /** Why the outcome is `unknown` or `refused`. */
  readonly why?: string;
  /** With `unknown`: the id under which the provider has accepted a post that it does not show yet. */
  readonly acceptedAs?: string;
  /** The status and body of a refusal over HTTP. They may contain acts, so only tests show them, and no log gets them. */
  readonly response?: string;
  /** Under test: the exception of a hook in JavaScript. */
  readonly thrown?: Thrown;
}

/** Carries one call to the hooks. It may throw, and must end when the signal is aborted. */
export type Transport = (hook: HookName, call: HookCall, signal: AbortSignal) => Promise<HookResponse>;

const FORM = { 'content-type': 'application/x-www-form-urlencoded' } as const;

/** Any local user can reach a port on loopback. Hooks know the sidecar by this variable, which it repeats in a header. */
export const SECRET_VARIABLE = 'FINALITY_HOOKS_SECRET';
const secretHeader = (secret: string | undefined) => (secret ? { 'finality-secret': secret } : {});

/** The outcome of each HTTP status. A router or proxy may send 404 or 503 by itself, even if the request took effect, so both count as unknown. */
const STATUSES: Readonly<Record<number, Outcome>> = {
  200: 'done',
  201: 'done',
  402: 'refused',
  410: 'absent',
  429: 'not now',
};

/** Flattens the act into fields such as `act.to.iban`. If the act has both "to.iban" and `to: { iban }`, the nested value wins. */
function actFieldsOf(act: HookCall['act']): readonly (readonly [string, unknown])[] {
  const fields = new Map<string, unknown>();
  for (const [name, value] of leavesOf(act, 'act'))
    fields.set(name, fields.has(name) ? valueAtDottedName({ act }, name) : value);
  return [...fields].filter(([, value]) => value !== undefined && typeof value !== 'object');
}

function parentOf(call: HookCall): object {
  const { parent, parentReference = '' } = call;
  return parent === undefined ? {} : { parent, parentKey: parentKeyOf(call), parentReference };
}

/** Encodes a call as a URL-encoded form. The act is there twice: as JSON, and as one field for each of its values. */
export function formOfHookCall(call: HookCall): string {
  const { compositeId, childId, handleId, act } = call;
  const fields = { ...vendorFieldsOfCall(call), compositeId, childId, handleId };
  const all = [...Object.entries({ ...fields, ...parentOf(call), act: JSON.stringify(act) }), ...actFieldsOf(act)];
  return String(new URLSearchParams(all.map(([name, value]): [string, string] => [name, String(value)])));
}

/** Sends an HTTP request. Connections stay open, a redirect is not followed, and a user and a password in the URL are sent as credentials. */
export async function fetchText(url: string, options: http.RequestOptions, body?: string) {
  const { request } = url.startsWith('https:') ? await import('node:https') : http;
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    const length = body === undefined ? {} : { 'content-length': Buffer.byteLength(body) };
    request(url, { ...options, headers: { ...options.headers, ...length } }, resolve)
      .on('error', reject)
      .end(body);
  });
  return { status: response.statusCode ?? 0, headers: response.headers, text: await text(response) };
}

/** Describes a response by its status and the start of its body, which often says what is wrong with the call. */
export function responseText(status: number, body: string): string {
  const shown = excerpt(body.replace(/\s+/g, ' ').trim());
  return shown === '' ? `HTTP ${status}` : `HTTP ${status}: ${shown}`;
}

export const httpHookTransport =
  (base: () => Promise<string>, secret: () => string | undefined): Transport =>
  async (hook, call, signal) => {
    const url = `${(await base()).replace(/\/$/, '')}/${hookFor(hook, call).toLowerCase()}`;
    const secretValue = secret();
    const options = { method: 'POST', headers: { ...FORM, ...secretHeader(secretValue) }, signal };
    const { status, headers, text: body } = await fetchText(url, options, formOfHookCall(call));
    const outcome = STATUSES[status];
    const response = () => responseText(status, secretValue ? body.replaceAll(secretValue, '***') : body);
    if (outcome === undefined) throw new Error(response());
    const reference = String(headers.reference ?? '');
    return outcome === 'refused' ? { outcome, reference, response: response() } : { outcome, reference };
  };

export const stdioLineOfHookCall = (id: number, hook: HookName, call: HookCall): string =>
  `${id} ${hookFor(hook, call).toLowerCase()} ${formOfHookCall(call)}\n`;

/** Parses a line of the hooks' stdout, or returns undefined if it is no response. `callWithTimeout` refuses a word that is no outcome. */
export function parseStdioResponse(line: string): (HookResponse & { readonly id: number }) | undefined {
  const [, id, word = '', reference = ''] = /^(\d+) (\S+) ?(.*)$/.exec(line.trim()) ?? [];
  return id === undefined ? undefined : { id: Number(id), outcome: word.replace('-', ' ') as Outcome, reference };
}

/** Calls a hook, and never throws. An exception, a timeout, and an outcome that this hook may not give all become `unknown`. */
export async function callWithTimeout(
  send: Transport,
  hook: HookName,
  call: HookCall,
  timeoutMs: number,
  isTimeoutSuspended?: () => boolean,
): Promise<HookResponse> {
  const timeout = new AbortController();
  const { signal } = timeout;
  const cancel = setStallTolerantTimeout(timeoutMs, () => timeout.abort(), true, isTimeoutSuspended);
  try {
    const response = await send(hook, call, signal);
    refuseLongReference(response.reference);
    if (OUTCOMES[hook].some((each) => each === response.outcome)) return response;
    return { outcome: 'unknown', why: `"${excerpt(String(response.outcome))}" is no answer of ${hook.toLowerCase()}` };
  } catch (error) {
    return {
      outcome: 'unknown',
      why: signal.aborted
        ? `no answer in ${timeoutMs} ms`
        : String((isObject(error) ? error.message : undefined) ?? error),
    };
  } finally {
    cancel();
  }
}
