/**
 * A `Backend` is one provider of an effects file. It replays the response to a known idempotency key, and passes any other call to
 * the `Mock`, or to the *upstream*: a real test server (sandbox) that the file may name in the place of the mock.
 */

import type { Socket } from 'node:net';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import {
  leavesOf,
  type PlaceholderLookup,
  parseUntrustedJson,
  valueAtDottedName,
  withPlaceholdersFilled,
} from '../../io/values.ts';
import { keyLifetimeAt } from '../effects-file/lifetimes.ts';
import { isCreating, isRead, routeText, type Service } from '../effects-file/spec.ts';
import { type Dialect, PLAIN_DIALECT, replyFromTemplate } from './dialect.ts';
import type { Ledger } from './ledger.ts';
import { mcpProtocolReply, mcpResponseIn, toolReply, toolResult } from './mcp.ts';
import { type CallResult, Mock, type MockFault } from './mock.ts';
import { obstacleTo } from './obstacles.ts';
import { PRESETS } from './presets/index.ts';
import {
  httpReply,
  idempotencyKeyIn,
  type MockCall,
  type MockReply,
  type MockRequest,
  pathParametersOf,
  type RawReply,
  type RawRequest,
} from './request.ts';
import type { Resource } from './resource.ts';
import { SandboxEffects } from './sandbox-effects.ts';
import { forwardToUpstream } from './upstream.ts';

/** `isReplay` is true if the response is the one that was stored under the request's key. */
export type BackendResult = CallResult & { readonly isReplay: boolean };

/** What is kept under an idempotency key. `at` is the time on the program's clock. */
interface Stored {
  readonly call: MockCall;
  readonly result: CallResult;
  readonly at: number;
}

/** Returns a string that is equal for two requests with the same route and the same fields, in any order. */
const payloadOf = ({ request }: MockCall): string =>
  JSON.stringify([request.method, request.path, leavesOf(request.fields).map(String).sort()]);

const isFromUpstream = ({ raw }: MockReply): boolean => raw !== undefined;

export class Backend {
  readonly service: Service;
  readonly dialect: Dialect;
  readonly mock: Mock;
  /** Opens a connection to an upstream that the harness has started itself. The run sets this before the first call. */
  connect: (() => Promise<Socket>) | undefined;
  /** The effects that the harness can also count in the program's own records. The run sets this before the first call. */
  effectsWithBook: readonly string[] = [];
  private readonly sandboxEffects: SandboxEffects;
  private readonly ledger: Ledger;
  private readonly signal: AbortSignal;
  private readonly storedByKey = new Map<string, Stored>();
  /** The resources that injected refusals have created. The upstream has never seen them, so the mock responds for them. */
  private readonly declinedResources = new Set<Resource>();

  constructor(service: Service, ledger: Ledger, signal: AbortSignal) {
    this.service = service;
    this.ledger = ledger;
    this.signal = signal;
    this.dialect = service.preset === undefined ? PLAIN_DIALECT : PRESETS[service.preset].dialect;
    this.mock = new Mock(service, ledger, this.dialect);
    this.sandboxEffects = new SandboxEffects(service, ledger, this.dialect);
  }

  /** Handles a request for an effect. */
  async handle(call: MockCall, fault?: MockFault): Promise<BackendResult> {
    const invalid = this.invalid(call);
    if (invalid !== undefined) return { reply: invalid, changes: [], isReplay: false };
    const key = this.keyOf(call);
    const stored = this.storedByKey.get(key ?? '');
    // An upstream replays its own responses, so the retry is forwarded. It does not know the responses that were made here.
    if (stored !== undefined && !isFromUpstream(stored.result.reply)) return this.replay(call, stored);

    const upstream = this.upstreamFor(call, fault);
    // For a mock, nothing is awaited until the key is stored. So of two requests that come at once, the second is a replay.
    const trueResult = upstream === undefined ? this.askMock(call, fault) : await this.askUpstream(upstream, call);
    const hasSucceeded = trueResult.reply.status < 300 && trueResult.failure === undefined;
    const result = hasSucceeded && fault === 'error-stored' ? this.withInternalError(call, trueResult) : trueResult;

    // Successes and refusals are stored, and so is the 500 that `error-stored` has put in the place of a success.
    // After any other error, such as a wrong amount, the key can be used again.
    const isRefusal = fault === 'refused' || (this.dialect.storesErrors === true && result.failure === 'wrong_state');
    if (key !== null && (hasSucceeded || isRefusal)) this.storedByKey.set(key, { call, result, at: this.ledger.now() });
    if (fault === 'key-forgotten') this.storedByKey.clear();

    const hasUpstreamReplayed = stored !== undefined && hasSucceeded && result.changes.length === 0;
    return { ...result, isReplay: hasUpstreamReplayed };
  }

  /** The error to report if no try of some request has shown whether it took effect at the upstream. */
  get unknownOutcomeError(): CouldNotRun | undefined {
    return this.sandboxEffects.unknownOutcomeError;
  }

  keyOf({ request, route }: MockCall): string | null {
    return isRead(route.verb) ? null : idempotencyKeyIn(this.service.key, request);
  }

  /** Forgets the keys whose lifetime is over, and returns them. */
  forgetKeys(): readonly string[] {
    const now = this.ledger.now();
    const hasExpired = ({ at, call }: Stored) => at + keyLifetimeAt(this.service, call.route.path) <= now;
    const expired = [...this.storedByKey].filter(([, stored]) => hasExpired(stored)).map(([key]) => key);
    for (const key of expired) this.storedByKey.delete(key);
    return expired;
  }

  /** Returns the resource that the request is about. */
  target(call: MockCall): Resource | undefined {
    return this.dialect.target(call, this.ledger);
  }

  /** Whether the request would change something: it is a write, its key is unknown, and the state allows it. */
  wouldChangeState(call: MockCall): boolean {
    if (isRead(call.route.verb) || this.storedByKey.has(this.keyOf(call) ?? '')) return false;
    return (this.invalid(call) ?? obstacleTo(call, this.ledger, this.dialect)) === undefined;
  }

  /** Returns a message if the request uses a feature that the preset lacks. With an upstream, or a `reply` in the file, none is lacking. */
  whyUnmodelled(call: MockCall): string | undefined {
    const { preset, upstream } = this.service;
    if (upstream !== undefined || call.route.reply !== undefined) return undefined;
    const feature = this.dialect.unsupportedFeature?.(call);
    return (
      feature &&
      `the preset ${preset} does not model ${feature}: describe ${routeText(call.route)} in the file, with its "reply"`
    );
  }

  /** Whether the fault `refused` can be injected at this call. */
  canDecline(call: MockCall): boolean {
    const asksForEffect = isCreating(call.route.verb) || call.route.verb === 'commit';
    return asksForEffect && this.dialect.mayDecline?.(call) !== false && this.wouldChangeState(call);
  }

  /**
   * Finds a route without an effect, such as `GET /rates`, that fits the request. Its JSON is from the file's `routes`, or else from the
   * preset. A template under the file's `replies` overrides either.
   */
  fixedReply(request: MockRequest): { readonly route: string; reply(): MockReply } | undefined {
    const { routes = {}, replies = {}, preset } = this.service;
    const ofPreset = (preset && PRESETS[preset].replies) ?? {};
    for (const route of Object.keys({ ...routes, ...replies, ...ofPreset })) {
      const [method = '', path = ''] = route.split(' ');
      const parameters = pathParametersOf({ method, path }, request);
      if (parameters === undefined) continue;
      const values = this.placeholdersFor(request, parameters);
      const reply = () => {
        const json =
          route in routes
            ? withPlaceholdersFilled(routes[route], values)
            : ofPreset[route]?.(request.fields, request.raw);
        return replyFromTemplate(replies[route], { status: 200, json }, values);
      };
      return { route, reply };
    }
    return undefined;
  }

  /** Returns the upstream's response to a request without an effect, or `otherwise` if there is no upstream. */
  async forwardOr(raw: RawRequest, otherwise: MockReply): Promise<MockReply> {
    return this.service.upstream === undefined ? otherwise : this.forward(this.service.upstream, raw);
  }

  /** Responds to an MCP message that calls no tool. A stream that the client opens by GET is not offered. */
  async handleMcpMessage(raw: RawRequest): Promise<RawReply> {
    const { upstream } = this.service;
    if (upstream === undefined || raw.method === 'GET') return mcpProtocolReply(this.service, raw);
    return forwardToUpstream(upstream, raw, this.signal, this.connect);
  }

  /** Returns the response as it goes on the wire. */
  encoded(raw: RawRequest, reply: MockReply): RawReply {
    return this.service.mcp === true && !isFromUpstream(reply) ? toolReply(raw, reply) : httpReply(reply);
  }

  /** An upstream checks its own limits. */
  private invalid(call: MockCall): MockReply | undefined {
    const isForMock = this.service.upstream === undefined && call.request.method !== 'GET';
    return isForMock ? this.dialect.invalid?.(call, this.keyOf(call)) : undefined;
  }

  private replay(call: MockCall, stored: Stored): BackendResult {
    const { ignoresPayload, replaysLatest } = this.dialect;
    if (ignoresPayload !== true && payloadOf(stored.call) !== payloadOf(call))
      return { ...this.mock.fails('key_reused', call), isReplay: false };
    const { reply, resource, failure, caveat } = stored.result;
    const replayed = { reply, failure, caveat, changes: [], isReplay: true };
    if (replaysLatest !== true || failure !== undefined || resource === undefined) return replayed;
    // If the payloads may differ, the response must fit the new request, for example by echoing its JSON-RPC id.
    return { ...replayed, reply: this.mock.success(ignoresPayload ? call : stored.call, resource, true) };
  }

  /** Replaces the response by a 500, and keeps the effects. */
  private withInternalError(call: MockCall, result: CallResult): CallResult {
    return { ...result, ...this.mock.fails('internal', call), changes: result.changes, resource: result.resource };
  }

  /** Returns the values of `{request.FIELD}` and `{EFFECT.balance}` in a fixed reply. */
  private placeholdersFor({ fields }: MockRequest, parameters: Readonly<Record<string, string>>): PlaceholderLookup {
    return (name) => {
      if (name.startsWith('request.'))
        return valueAtDottedName({ ...fields, ...parameters }, name.slice('request.'.length));
      const effect = this.service.effects.find((each) => each.balance !== undefined && name === `${each.name}.balance`);
      return effect && this.ledger.balance(effect, [fields, parameters]);
    };
  }

  /** Returns undefined if the mock responds: there is no upstream, or the call is to be refused, or is about a declined resource. */
  private upstreamFor(call: MockCall, fault: MockFault): string | undefined {
    const { upstream } = this.service;
    if (upstream === undefined || fault === 'refused') return undefined;
    const target = call.id === undefined ? undefined : this.target(call);
    return target !== undefined && this.declinedResources.has(target) ? undefined : upstream;
  }

  private async askUpstream(upstream: string, call: MockCall): Promise<CallResult> {
    const reply = await this.forward(upstream, call.request.raw);
    this.sandboxEffects.requireKnownOutcome(
      call,
      reply,
      payloadOf(call),
      this.effectsWithBook.includes(call.effect.name),
    );
    return { reply, ...this.sandboxEffects.record(call, reply) };
  }

  private askMock(call: MockCall, fault: MockFault): CallResult {
    const result = this.mock.handle(call, fault);
    const isDeclinedCreation = fault === 'refused' && call.id === undefined && isCreating(call.route.verb);
    if (isDeclinedCreation && result.resource !== undefined) this.declinedResources.add(result.resource);
    return result;
  }

  private async forward(upstream: string, request: RawRequest): Promise<MockReply> {
    const raw = await forwardToUpstream(upstream, request, this.signal, this.connect);
    const text = raw.body.toString();
    if (this.service.mcp !== true || raw.status !== 200)
      return { status: raw.status, json: parseUntrustedJson(text), text, raw };
    return { ...toolResult(mcpResponseIn(text)), raw };
  }
}
