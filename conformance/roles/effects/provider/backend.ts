/** One service without faults: its memory of keys, before the mock or an upstream. */
import { isRead, type Service } from '../file/spec.ts';
import { jsonIn, leavesOf } from '../file/values.ts';
import { PRESETS } from '../presets/index.ts';
import { type Dialect, PLAIN } from './dialect.ts';
import type { Ledger } from './ledger.ts';
import { protocolReply, responseIn, toolReply, toolResult } from './mcp.ts';
import { type Carried, mocked } from './mock.ts';
import { type Call, jsonReply, keyOf, type RawReply, type RawRequest, type Reply } from './request.ts';
import { forwarded, observed } from './upstream.ts';

const payloadOf = ({ request }: Call): string =>
  JSON.stringify([request.method, request.path, leavesOf(request.fields).map(String).sort()]);

export class Backend {
  readonly service: Service;
  private readonly ledger: Ledger;
  private readonly signal: AbortSignal;
  private readonly dialect: Dialect;
  private readonly stored = new Map<string, { readonly payload: string; readonly reply: Reply }>();

  constructor(service: Service, ledger: Ledger, signal: AbortSignal) {
    this.service = service;
    this.ledger = ledger;
    this.signal = signal;
    this.dialect = service.preset === undefined ? PLAIN : PRESETS[service.preset].dialect;
  }

  keyOf({ request, route }: Call): string | null {
    return isRead(route.verb) ? null : keyOf(this.service.key, request);
  }

  /** A service declines only a request that would do something: never the repeat of one that it has carried out. */
  canDecline(call: Call): boolean {
    const { verb } = call.route;
    if (this.stored.has(this.keyOf(call) ?? '')) return false;
    if (verb === 'commit') return this.ledger.target(call)?.state === 'held';
    if (verb !== 'do' && verb !== 'prepare') return false;
    const isKnown = call.id !== undefined || call.effect.unique === true;
    return !isKnown || !['held', 'stands'].includes(this.ledger.target(call)?.state ?? '');
  }

  /** Successes and refusals are stored under their key. An upstream has its own memory, but not of refusals made here. */
  async carryOut(call: Call, isDeclined: boolean): Promise<Carried & { readonly isReplay: boolean }> {
    const { ledger, dialect } = this;
    const key = this.keyOf(call);
    const known = this.stored.get(key ?? '');
    if (known !== undefined && known.reply.raw === undefined) {
      if (known.payload === payloadOf(call)) return { reply: known.reply, changes: [], isReplay: true };
      return { reply: dialect.failure('key_reused', call), changes: [], failure: 'key_reused', isReplay: false };
    }
    let carried: Carried;
    if (isDeclined) carried = { reply: dialect.failure('declined', call), changes: [] };
    else if (this.service.upstream === undefined) carried = mocked(call, ledger, dialect);
    else {
      const reply = await this.forward(this.service.upstream, call.request.raw);
      carried = { reply, changes: observed(call, reply, ledger, dialect) };
    }
    if (key !== null && (isDeclined || carried.reply.status < 300))
      this.stored.set(key, { payload: payloadOf(call), reply: carried.reply });
    return { ...carried, isReplay: known !== undefined && carried.reply.status < 300 && carried.changes.length === 0 };
  }

  /** The answer to a request without an effect: the upstream's, or `otherwise`. */
  async passed(raw: RawRequest, otherwise: Reply): Promise<Reply> {
    return this.service.upstream === undefined ? otherwise : this.forward(this.service.upstream, raw);
  }

  /** An MCP message that calls no tool. A stream that the client opens by GET is not offered. */
  async protocol(raw: RawRequest): Promise<RawReply> {
    const { upstream } = this.service;
    if (upstream === undefined || raw.method === 'GET') return protocolReply(this.service, raw);
    return forwarded(upstream, raw, this.signal);
  }

  encoded(raw: RawRequest, reply: Reply): RawReply {
    return reply.raw ?? (this.service.mcp === true ? toolReply(raw, reply) : jsonReply(reply.status, reply.json));
  }

  private async forward(upstream: string, request: RawRequest): Promise<Reply> {
    const raw = await forwarded(upstream, request, this.signal);
    const text = raw.body.toString();
    if (this.service.mcp !== true || raw.status !== 200) return { status: raw.status, json: jsonIn(text), raw };
    const { status, json } = toolResult(responseIn(text));
    return { status, json, raw };
  }
}
