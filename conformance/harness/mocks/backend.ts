/** One service: its memory of keys, before the mock or an upstream. */

import type { Socket } from 'node:net';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import { fieldOf, filled, jsonIn, leavesOf, type Values } from '../../io/values.ts';
import { keyLifetimeAt } from '../effects-file/lifetimes.ts';
import { isFirst, isRead, routeText, type Service } from '../effects-file/spec.ts';
import { type Dialect, described, PLAIN } from './dialect.ts';
import type { Ledger, Thing } from './ledger.ts';
import { protocolReply, responseIn, toolReply, toolResult } from './mcp.ts';
import { type Carried, Mock, type Twist } from './mock.ts';
import { PRESETS } from './presets/index.ts';
import {
  type Call,
  httpReply,
  keyOf,
  parametersOf,
  type RawReply,
  type RawRequest,
  type Reply,
  type Request,
} from './request.ts';
import { forwarded, observed, unclearResponse } from './upstream.ts';

export type Answered = Carried & { readonly isReplay: boolean };

const payloadOf = ({ request }: Call): string =>
  JSON.stringify([request.method, request.path, leavesOf(request.fields).map(String).sort()]);

export class Backend {
  readonly service: Service;
  readonly dialect: Dialect;
  readonly mock: Mock;
  /** Of an upstream that the harness has started. */
  connect: (() => Promise<Socket>) | undefined;
  /** The effects that have a book. That would show a second effect, so a clear response to another try of a request is enough. */
  booked: readonly string[] = [];
  /** By the payload of a request: the problem with its responses, or null once one of them was a success. */
  private readonly doubts = new Map<string, CouldNotRun | null>();
  private readonly ledger: Ledger;
  private readonly signal: AbortSignal;
  private readonly stored = new Map<string, { readonly call: Call; readonly carried: Carried; readonly at: number }>();
  /** What a refusal has left. An upstream does not know of it, so the mock answers for it. */
  private readonly declined = new Set<Thing | undefined>();

  constructor(service: Service, ledger: Ledger, signal: AbortSignal) {
    this.service = service;
    this.ledger = ledger;
    this.signal = signal;
    this.dialect = service.preset === undefined ? PLAIN : PRESETS[service.preset].dialect;
    this.mock = new Mock(service, ledger, this.dialect);
  }

  /** No try of some request has shown whether it took effect at the upstream. */
  get doubt(): CouldNotRun | undefined {
    return [...this.doubts.values()].find((each) => each !== null);
  }

  keyOf({ request, route }: Call): string | null {
    return isRead(route.verb) ? null : keyOf(this.service.key, request);
  }

  /** Returns the keys that have had their time. */
  forgetKeys(): readonly string[] {
    const now = this.ledger.now();
    return [...this.stored].flatMap(([key, { at, call }]) =>
      at + keyLifetimeAt(this.service, call.route.path) <= now && this.stored.delete(key) ? key : [],
    );
  }

  target(call: Call): Thing | undefined {
    return this.dialect.target(call, this.ledger);
  }

  /** Whether the request would do something: it is no repeat, and the state allows it. */
  isNew(call: Call): boolean {
    return (
      !isRead(call.route.verb) && !this.stored.has(this.keyOf(call) ?? '') && this.mock.obstacleTo(call) === undefined
    );
  }

  /** A sandbox knows all, and a file that writes the reply itself has said what happens. */
  whyUnmodelled(call: Call): string | undefined {
    const { preset, upstream } = this.service;
    const what = (upstream ?? call.route.reply) === undefined ? this.dialect.lacks?.(call) : undefined;
    return (
      what &&
      `the preset ${preset} does not model ${what}: describe ${routeText(call.route)} in the file, with its "reply"`
    );
  }

  canDecline(call: Call): boolean {
    return (
      (isFirst(call.route.verb) || call.route.verb === 'commit') &&
      this.dialect.mayDecline?.(call) !== false &&
      this.isNew(call)
    );
  }

  /** Successes and refusals are stored under their key. An upstream has its own memory, but not of answers made here. */
  async carryOut(call: Call, twist?: Twist): Promise<Answered> {
    const key = this.keyOf(call);
    const known = this.stored.get(key ?? '');
    if (known !== undefined && known.carried.reply.raw === undefined) {
      if (this.dialect.ignoresPayload !== true && payloadOf(known.call) !== payloadOf(call))
        return { ...this.mock.fails('key_reused', call), isReplay: false };
      const { thing, failure, caveat } = known.carried;
      const isLatest = this.dialect.replaysLatest === true && failure === undefined && thing !== undefined;
      const reply = isLatest
        ? this.mock.success(this.dialect.ignoresPayload ? call : known.call, thing, true)
        : known.carried.reply;
      return { reply, failure, caveat, changes: [], isReplay: true };
    }
    const upstream = this.upstreamFor(call, twist);
    /** For a mock, nothing is awaited until the key is stored. So of two requests that come at once, the second is a repeat. */
    let carried = upstream === undefined ? this.askMock(call, twist) : await this.askUpstream(upstream, call);
    const isSuccess = carried.reply.status < 300 && carried.failure === undefined;
    const isBroken = isSuccess && twist === 'error-stored';
    if (isBroken)
      carried = { ...carried, ...this.mock.fails('internal', call), changes: carried.changes, thing: carried.thing };
    const isRefusal = twist === 'refused' || (this.dialect.storesErrors === true && carried.failure === 'wrong_state');
    if (key !== null && (isSuccess || isRefusal)) this.stored.set(key, { call, carried, at: this.ledger.now() });
    if (twist === 'key-forgotten') this.stored.clear();
    return { ...carried, isReplay: known !== undefined && isSuccess && carried.changes.length === 0 };
  }

  /** The route without an effect that the request is for. */
  fixedReply(request: Request): { readonly route: string; reply(): Reply } | undefined {
    const { routes = {}, replies = {}, effects, preset } = this.service;
    const own = (preset && PRESETS[preset].replies) ?? {};
    for (const route of Object.keys({ ...routes, ...replies, ...own })) {
      const [method = '', path = ''] = route.split(' ');
      const parameters = parametersOf({ method, path }, request);
      if (parameters === undefined) continue;
      const values: Values = (name) => {
        if (name.startsWith('request.'))
          return fieldOf({ ...request.fields, ...parameters }, name.slice('request.'.length));
        const effect = effects.find((each) => each.balance !== undefined && name === `${each.name}.balance`);
        return effect && this.ledger.balance(effect, [request.fields, parameters]);
      };
      return {
        route,
        reply: () =>
          described(
            replies[route],
            {
              status: 200,
              json: route in routes ? filled(routes[route], values) : own[route]?.(request.fields, request.raw),
            },
            values,
          ),
      };
    }
    return undefined;
  }

  /** The answer to a request without an effect: the upstream's, or `otherwise`. */
  async passed(raw: RawRequest, otherwise: Reply): Promise<Reply> {
    return this.service.upstream === undefined ? otherwise : this.forward(this.service.upstream, raw);
  }

  /** An MCP message that calls no tool. A stream that the client opens by GET is not offered. */
  async protocol(raw: RawRequest): Promise<RawReply> {
    const { upstream } = this.service;
    if (upstream === undefined || raw.method === 'GET') return protocolReply(this.service, raw);
    return forwarded(upstream, raw, this.signal, this.connect);
  }

  encoded(raw: RawRequest, reply: Reply): RawReply {
    return this.service.mcp === true && reply.raw === undefined ? toolReply(raw, reply) : httpReply(reply);
  }

  /** Undefined if the mock answers: the service has no upstream, or the call is refused, or is about what a refusal has left. */
  private upstreamFor(call: Call, twist: Twist): string | undefined {
    const { upstream } = this.service;
    if (upstream === undefined || twist === 'refused') return undefined;
    const target = call.id === undefined ? undefined : this.target(call);
    return target !== undefined && this.declined.has(target) ? undefined : upstream;
  }

  private async askUpstream(upstream: string, call: Call): Promise<Carried> {
    const reply = await this.forward(upstream, call.request.raw);
    this.noteClarity(call, reply);
    return { reply, ...observed(call, reply, this.ledger, this.dialect, this.service) };
  }

  private askMock(call: Call, twist: Twist): Carried {
    const carried = this.mock.carryOut(call, twist);
    if (twist === 'refused' && call.id === undefined && isFirst(call.route.verb)) this.declined.add(carried.thing);
    return carried;
  }

  private noteClarity(call: Call, reply: Reply): void {
    const unclear = unclearResponse(call, reply, this.service);
    if (unclear !== undefined && !this.booked.includes(call.effect.name)) throw unclear;
    const payload = payloadOf(call);
    if (reply.status < 300) this.doubts.set(payload, null);
    else if (unclear !== undefined && !this.doubts.has(payload)) this.doubts.set(payload, unclear);
  }

  private async forward(upstream: string, request: RawRequest): Promise<Reply> {
    const raw = await forwarded(upstream, request, this.signal, this.connect);
    const text = raw.body.toString();
    if (this.service.mcp !== true || raw.status !== 200) return { status: raw.status, json: jsonIn(text), text, raw };
    return { ...toolResult(responseIn(text)), raw };
  }
}
