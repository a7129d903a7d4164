/** One service: its memory of keys, before the mock or an upstream. */

import type { Socket } from 'node:net';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import { fieldOf, filled, jsonIn, leavesOf, type Values } from '../../io/values.ts';
import { keyLifetimeAt } from '../effects-file/lifetimes.ts';
import { isCreating, isRead, routeText, type Service } from '../effects-file/spec.ts';
import { type Dialect, PLAIN, replyFromTemplate } from './dialect.ts';
import type { Ledger, Resource } from './ledger.ts';
import { protocolReply, responseIn, toolReply, toolResult } from './mcp.ts';
import { type CallResult, Mock, type MockFault } from './mock.ts';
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

export type BackendResult = CallResult & { readonly isReplay: boolean };

const payloadOf = ({ request }: Call): string =>
  JSON.stringify([request.method, request.path, leavesOf(request.fields).map(String).sort()]);

export class Backend {
  readonly service: Service;
  readonly dialect: Dialect;
  readonly mock: Mock;
  /** Of an upstream that the harness has started. */
  connect: (() => Promise<Socket>) | undefined;
  /** The effects that have a book. That would show a second effect, so a clear response to another try of a request is enough. */
  effectsWithBook: readonly string[] = [];
  /** By the payload of a request: the problem with its responses, or null once one of them was a success. */
  private readonly doubts = new Map<string, CouldNotRun | null>();
  private readonly ledger: Ledger;
  private readonly signal: AbortSignal;
  private readonly stored = new Map<
    string,
    { readonly call: Call; readonly result: CallResult; readonly at: number }
  >();
  /** What a refusal has left. An upstream does not know of it, so the mock answers for it. */
  private readonly declined = new Set<Resource | undefined>();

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

  target(call: Call): Resource | undefined {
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
    const what = (upstream ?? call.route.reply) === undefined ? this.dialect.unsupportedFeature?.(call) : undefined;
    return (
      what &&
      `the preset ${preset} does not model ${what}: describe ${routeText(call.route)} in the file, with its "reply"`
    );
  }

  canDecline(call: Call): boolean {
    return (
      (isCreating(call.route.verb) || call.route.verb === 'commit') &&
      this.dialect.mayDecline?.(call) !== false &&
      this.isNew(call)
    );
  }

  /** Successes and refusals are stored under their key. An upstream has its own memory, but not of answers made here. */
  async handle(call: Call, fault?: MockFault): Promise<BackendResult> {
    const key = this.keyOf(call);
    const known = this.stored.get(key ?? '');
    if (known !== undefined && known.result.reply.raw === undefined) {
      if (this.dialect.ignoresPayload !== true && payloadOf(known.call) !== payloadOf(call))
        return { ...this.mock.fails('key_reused', call), isReplay: false };
      const { resource, failure, caveat } = known.result;
      const isLatest = this.dialect.replaysLatest === true && failure === undefined && resource !== undefined;
      const reply = isLatest
        ? this.mock.success(this.dialect.ignoresPayload ? call : known.call, resource, true)
        : known.result.reply;
      return { reply, failure, caveat, changes: [], isReplay: true };
    }
    const upstream = this.upstreamFor(call, fault);
    /** For a mock, nothing is awaited until the key is stored. So of two requests that come at once, the second is a repeat. */
    let result = upstream === undefined ? this.askMock(call, fault) : await this.askUpstream(upstream, call);
    const isSuccess = result.reply.status < 300 && result.failure === undefined;
    const isBroken = isSuccess && fault === 'error-stored';
    if (isBroken)
      result = {
        ...result,
        ...this.mock.fails('internal', call),
        changes: result.changes,
        resource: result.resource,
      };
    const isRefusal = fault === 'refused' || (this.dialect.storesErrors === true && result.failure === 'wrong_state');
    if (key !== null && (isSuccess || isRefusal)) this.stored.set(key, { call, result, at: this.ledger.now() });
    if (fault === 'key-forgotten') this.stored.clear();
    return { ...result, isReplay: known !== undefined && isSuccess && result.changes.length === 0 };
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
          replyFromTemplate(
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
  async forwardOr(raw: RawRequest, otherwise: Reply): Promise<Reply> {
    return this.service.upstream === undefined ? otherwise : this.forward(this.service.upstream, raw);
  }

  /** An MCP message that calls no tool. A stream that the client opens by GET is not offered. */
  async handleMcpMessage(raw: RawRequest): Promise<RawReply> {
    const { upstream } = this.service;
    if (upstream === undefined || raw.method === 'GET') return protocolReply(this.service, raw);
    return forwarded(upstream, raw, this.signal, this.connect);
  }

  encoded(raw: RawRequest, reply: Reply): RawReply {
    return this.service.mcp === true && reply.raw === undefined ? toolReply(raw, reply) : httpReply(reply);
  }

  /** Undefined if the mock answers: the service has no upstream, or the call is refused, or is about what a refusal has left. */
  private upstreamFor(call: Call, fault: MockFault): string | undefined {
    const { upstream } = this.service;
    if (upstream === undefined || fault === 'refused') return undefined;
    const target = call.id === undefined ? undefined : this.target(call);
    return target !== undefined && this.declined.has(target) ? undefined : upstream;
  }

  private async askUpstream(upstream: string, call: Call): Promise<CallResult> {
    const reply = await this.forward(upstream, call.request.raw);
    this.noteClarity(call, reply);
    return { reply, ...observed(call, reply, this.ledger, this.dialect, this.service) };
  }

  private askMock(call: Call, fault: MockFault): CallResult {
    const result = this.mock.handle(call, fault);
    if (fault === 'refused' && call.id === undefined && isCreating(call.route.verb)) this.declined.add(result.resource);
    return result;
  }

  private noteClarity(call: Call, reply: Reply): void {
    const unclear = unclearResponse(call, reply, this.service);
    if (unclear !== undefined && !this.effectsWithBook.includes(call.effect.name)) throw unclear;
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
