/** A sandbox in place of the mock: requests are forwarded, and the ledger follows its answers. */
import { type IncomingMessage, request as plain } from 'node:http';
import { request as secure } from 'node:https';
import type { Socket } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { asText, pointedAt } from '../../io/values.ts';
import { isCreating, isRead, isReverting, routeText, type Service } from '../effects-file/spec.ts';
import type { Dialect } from './dialect.ts';
import { isHopByHop, MAX_BODY_BYTES, noAnswerFrom, refuseIfLive, tooLarge } from './forwarding.ts';
import type { Ledger, Resource } from './ledger.ts';
import type { CallResult } from './mock.ts';
import type { Call, RawReply, RawRequest, Reply } from './request.ts';

/** The ledger must be able to read the whole body, so the body is neither compressed nor followed by trailers. */
const NOT_FORWARDED = /^(host|accept-encoding|trailer)$/;

const forwardable = (headers: RawReply['headers']): RawReply['headers'] =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) => !NOT_FORWARDED.test(name) && !isHopByHop(name, headers.connection)),
  );

async function replyIn(response: IncomingMessage): Promise<RawReply> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of response as AsyncIterable<Buffer>) {
    length += part.length;
    if (length > MAX_BODY_BYTES) throw tooLarge('a response of the upstream', 'the harness reads');
    parts.push(part);
  }
  return { status: response.statusCode ?? 0, headers: forwardable(response.headers), body: Buffer.concat(parts) };
}

export async function forwarded(
  upstream: string,
  raw: RawRequest,
  signal: AbortSignal,
  connect?: () => Promise<Socket>,
): Promise<RawReply> {
  const base = new URL(upstream);
  refuseIfLive(base, raw);
  const path = `${base.pathname.replace(/\/$/, '')}${raw.url}`;
  const headers = { ...forwardable(raw.headers), 'content-length': raw.body.length };
  const send = base.protocol === 'https:' ? secure : plain;
  const socket = await connect?.();
  const way = socket === undefined ? { agent: false } : { createConnection: () => socket };
  return new Promise<IncomingMessage>((resolve, reject) => {
    send(base, { method: raw.method, path, headers, ...way, signal }, resolve)
      .on('error', reject)
      .end(raw.body);
  })
    .then(replyIn)
    .catch((error: Error) => {
      throw error instanceof CouldNotRun ? error : noAnswerFrom(base, error);
    });
}

function idIn({ route }: Call, { json, text = '' }: Reply): string | undefined {
  if (route.idPattern !== undefined) return new RegExp(route.idPattern).exec(text)?.[1];
  return asText(pointedAt(json, route.id ?? '/id'));
}

type Recorded = Omit<CallResult, 'reply'>;

/** The problem with a response that does not say whether the request took effect; undefined for any other. */
export function unclearResponse({ route }: Call, { status }: Reply, { run }: Service): CouldNotRun | undefined {
  if (status < 500 || isRead(route.verb)) return undefined;
  const ifOwn =
    run === undefined ? '' : '. To test your own service under faults, describe it in version 3 of the file';
  return new CouldNotRun(
    'target',
    `the upstream answered ${routeText(route)} with ${status}: its effect is unknown${ifOwn}`,
  );
}

/** What an answer of the sandbox says has changed. An id that is known means that the sandbox has deduplicated. */
export function observed(call: Call, reply: Reply, ledger: Ledger, dialect: Dialect, service: Service): Recorded {
  const { verb, unchecked } = call.route;
  if (verb === 'list' || reply.status < 200 || reply.status > 299) return { changes: [] };
  const [id, shown, asked] = [idIn(call, reply), dialect.readResponse(call, reply), dialect.money(call)];
  const money = { amount: shown.amount ?? asked.amount, currency: shown.currency ?? asked.currency };
  const resource = isCreating(verb)
    ? madeBy(call, id ?? madeUpId(call, service, ledger), ledger, dialect)
    : dialect.target(call, ledger);
  if (resource === undefined) return { changes: unchecked === true ? ledger.phantom(call) : [] };
  resource.aliases.push(...(shown.aliases ?? []));
  if (resource.state === 'created')
    resource.money = {
      amount: money.amount ?? resource.money.amount,
      currency: money.currency ?? resource.money.currency,
    };
  const undecided: Recorded = { changes: [], resource, caveat: isRead(verb) ? undefined : 'undecided' };
  if (isReverting(verb)) {
    const earlier =
      id === undefined || id === resource.id ? undefined : resource.refunds.find((each) => each.id === id);
    const isRepeat =
      earlier !== undefined ||
      (resource.state === 'reverted' && (unchecked !== true || resource.refunds.some((each) => each.id === id)));
    if (shown.state === 'created' || (verb === 'abort' && shown.state === 'applied')) return undecided;
    return {
      resource,
      changes: isRepeat ? [] : ledger.payOut(resource, ledger.acceptRefund(resource, id ?? '', call, money)),
    };
  }
  const to =
    shown.state ??
    (verb === 'read' ? 'created' : verb === 'commit' ? 'applied' : dialect.initialState(call, resource.fields));
  if (to === 'created') return undecided;
  /** An answer that the sandbox has stored under a key is old, so a resource only moves forward. */
  const isForward = resource.state === 'created' || (resource.state === 'held' && to !== 'held');
  return { resource, changes: isForward ? ledger.move(resource, to, money.amount) : [] };
}

/** Where no request is a repeat of another, and none names an earlier one, an effect needs no id of the sandbox's. */
function madeUpId({ effect, route }: Call, { key }: Service, ledger: Ledger): string | undefined {
  const isNeeded = (key ?? effect.unique ?? route.id ?? route.idPattern) !== undefined || effect.routes.length > 1;
  return isNeeded ? undefined : ledger.newId(effect.name);
}

function madeBy(call: Call, answered: string | undefined, ledger: Ledger, dialect: Dialect): Resource {
  const id = call.id ?? answered;
  const { idPattern, id: pointer = '/id' } = call.route;
  const lacks =
    idPattern === undefined ? `has no ${pointer}: set "id", or "idPattern" for text` : 'does not match "idPattern"';
  if (id === undefined) throw new CouldNotRun('adapter', `the upstream's answer to ${routeText(call.route)} ${lacks}`);
  return dialect.target({ ...call, id }, ledger) ?? ledger.add(call, id);
}
