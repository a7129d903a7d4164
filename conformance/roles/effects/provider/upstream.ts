/** A sandbox in place of the mock: requests are forwarded, and the ledger follows its answers. */
import { request as plain } from 'node:http';
import { request as secure } from 'node:https';
import { CouldNotRun } from '../../../process/could-not-run.ts';
import { isFirst, routeText } from '../file/spec.ts';
import { asText, pointedAt } from '../file/values.ts';
import { PRESETS } from '../presets/index.ts';
import type { Change } from '../verdict/events.ts';
import type { Dialect } from './dialect.ts';
import type { Ledger } from './ledger.ts';
import type { Call, RawReply, RawRequest, Reply } from './request.ts';

/** They concern one connection, or would hide the body from the ledger. */
const NOT_FORWARDED = /^(host|connection|keep-alive|proxy-.*|transfer-encoding|content-length|accept-encoding|expect)$/;

const forwardable = (headers: RawReply['headers']): RawReply['headers'] =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !NOT_FORWARDED.test(name)));

function hasLiveKey({ headers: { authorization = '' }, url }: RawRequest): boolean {
  const basic = Buffer.from(/^basic (.*)/i.exec(authorization)?.[1] ?? '', 'base64').toString();
  return [authorization, basic, url].some((text) => Object.values(PRESETS).some(({ liveKey }) => liveKey.test(text)));
}

export async function forwarded(upstream: string, raw: RawRequest, signal: AbortSignal): Promise<RawReply> {
  if (hasLiveKey(raw)) throw new CouldNotRun('target', 'a request carried a live key, and was not forwarded');
  const base = new URL(upstream);
  const path = `${base.pathname.replace(/\/$/, '')}${raw.url}`;
  const headers = { ...forwardable(raw.headers), 'content-length': raw.body.length };
  const send = base.protocol === 'https:' ? secure : plain;
  return new Promise<RawReply>((resolve, reject) => {
    const sent = send(base, { method: raw.method, path, headers, agent: false, signal }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part)).on('error', reject);
      response.on('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          headers: forwardable(response.headers),
          body: Buffer.concat(parts),
        }),
      );
    });
    sent.on('error', reject).end(raw.body);
  }).catch((error: Error) => {
    throw new CouldNotRun('target', `the upstream ${base.origin} did not answer: ${error.message}`);
  });
}

/** What an answer of the sandbox says has changed. An id that is known means that the sandbox has deduplicated. */
export function observed(call: Call, { status, json }: Reply, ledger: Ledger, dialect: Dialect): readonly Change[] {
  const { verb, id: pointer = '/id', unchecked } = call.route;
  if (verb === 'read' || verb === 'list') return [];
  if (status >= 500)
    throw new CouldNotRun(
      'target',
      `the upstream answered ${routeText(call.route)} with ${status}: its effect is unknown`,
    );
  if (status < 200 || status > 299) return [];
  const answered = asText(pointedAt(json, pointer));
  if (isFirst(verb)) {
    const id = call.id ?? answered;
    if (id === undefined)
      throw new CouldNotRun('adapter', `the upstream's answer to ${routeText(call.route)} has no ${pointer}: set "id"`);
    const known = ledger.of(call).find((thing) => thing.id === id);
    if (known !== undefined && known.state !== 'draft') return [];
    const thing = known ?? ledger.add(call, id);
    return ledger.move(thing, dialect.begins(call, thing));
  }
  const thing = ledger.target(call);
  if (thing === undefined) return unchecked === true ? ledger.phantom(call) : [];
  if (verb === 'commit') return thing.state === 'held' ? ledger.move(thing, 'stands') : [];
  const isNew = answered === undefined || !thing.refunds.some(({ id }) => id === answered);
  thing.refunds.push({ id: answered ?? '', amount: 0 });
  return thing.state !== 'gone' || (unchecked === true && isNew) ? ledger.move(thing, 'gone') : [];
}
