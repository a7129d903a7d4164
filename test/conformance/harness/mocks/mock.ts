/** One service of an effects file, asked in this process. */

import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { Backend } from '../../../../conformance/harness/mocks/backend.ts';
import { Ledger } from '../../../../conformance/harness/mocks/ledger.ts';
import { orderFieldOfCall } from '../../../../conformance/harness/mocks/matching.ts';
import type { MockFault } from '../../../../conformance/harness/mocks/mock.ts';
import { httpReply, httpRequest, matchToRoute } from '../../../../conformance/harness/mocks/request.ts';
import { asText, parseUntrustedJson } from '../../../../conformance/io/values.ts';
import { specOfOlder } from '../effects-file/older-files.ts';

/** The status, the new states, and the JSON of the answer or else its type and text. */
type Told = readonly [status: number, moved: string, body: unknown];

/** `decidesAtOnce`: what an answer leaves open is decided before the next request. */
export function mock(
  effect: Omit<OlderFile['effects'][string], 'at'>,
  service: object = { key: 'header:Idempotency-Key' },
  tell?: Ledger['emit'],
  decidesAtOnce = false,
) {
  const file = { services: { it: service }, effects: { pay: { ...effect, at: 'it' } } };
  const [spec] = specOfOlder({ format: 'composite-finality/effects', version: 1, ...file }).services;
  if (spec === undefined) throw new Error('no service');
  const ledger = new Ledger('n', (call) => orderFieldOfCall(call) ?? asText(call.fields.buyer), tell);
  const backend = new Backend(spec, ledger, new AbortController().signal);
  const ask = async (route: string, sent: string | object = '', key?: string, twist?: MockFault): Promise<Told> => {
    const [method = '', url = ''] = route.split(' ');
    const headers = key === undefined ? {} : { [String(spec.key).slice('header:'.length).toLowerCase()]: key };
    const request = httpRequest({
      method,
      url,
      headers,
      body: Buffer.from(typeof sent === 'string' ? sent : JSON.stringify(sent)),
    });
    const call = matchToRoute(spec, request);
    const {
      reply,
      changes = [],
      decide,
    } = call === undefined ? { reply: backend.fixedReply(request)?.reply() } : await backend.handle(call, twist);
    if (reply === undefined) throw new Error(`no route ${route}`);
    if (decidesAtOnce) decide?.();
    const { status, headers: said, body } = httpReply(reply);
    const moved = changes.map(({ to, isPart }) => (isPart ? 'part' : to)).join();
    return [status, moved, parseUntrustedJson(String(body)) ?? `${said['content-type']} ${body}`];
  };
  return Object.assign(ask, { ledger });
}
