/** A sink that keeps every clause: the methods of the contract, and what it does after a crash. */
import type { VerificationKey } from '../../../../model/json/signature.ts';
import type { TargetHost, TargetObject } from '../../../process/targets/in-process.ts';
import type { Capabilities, SinkParams } from '../contract/methods.ts';
import { codeOf, noMethod, SINK_ID } from './answers.ts';
import { Clock } from './clock.ts';
import { Decisions } from './decisions.ts';
import { Effects, type ProviderEvent } from './effects.ts';
import { Handles } from './handles.ts';
import { type Child, type Entry, isReserved, Journal } from './journal.ts';
import { LogClient } from './log-client.ts';
import { Messages } from './messages.ts';
import { Prepare } from './prepare.ts';
import { Provider } from './provider.ts';
import { Reservations } from './reservations.ts';
import { Timers } from './timers.ts';

export interface Staged extends Child {
  readonly act: object;
}

export interface Start {
  readonly now: number;
  readonly keys: readonly { readonly jwk: VerificationKey }[];
}

const reported = ({ compositeId, childId, actDigest }: Entry): object => ({ compositeId, childId, actDigest });

export class ReferenceSink implements TargetObject {
  readonly host: TargetHost;
  readonly journal: Journal = new Journal(this);
  readonly handles: Handles = new Handles(this);
  readonly log: LogClient = new LogClient(this);
  readonly provider: Provider = new Provider(this);
  readonly clock: Clock = new Clock();
  readonly reservations: Reservations = new Reservations(this);
  readonly effects: Effects = new Effects(this);
  readonly decisions: Decisions = new Decisions(this);
  readonly prepare: Prepare = new Prepare(this);
  readonly messages: Messages = new Messages(this);
  readonly timers: Timers = new Timers(this);

  constructor(host: TargetHost) {
    this.host = host;
  }

  /** Reads the journal; call it before the first message. */
  open(): this {
    this.journal.load();
    return this;
  }

  async handle(method: string, given: unknown): Promise<object> {
    const params = given as never;
    switch (method) {
      case 'initialize':
        return this.initialize(params);
      case 'sink.stage':
        return this.stage(params);
      case 'sink.prepare':
        return this.timers.inTurn(params, () => this.prepare.receive(params));
      case 'sink.commit':
      case 'sink.abort':
        return this.timers.inTurn(params, () => this.messages.receive(params));
      case 'sink.status':
        return this.status(params);
      case 'sink.revoke':
        return this.revoke(params);
      case 'world.event':
        return this.event(params);
      case 'sink.effects':
        return { effects: this.effectuated().map(reported) };
      case 'sink.reservations':
        return { reservations: this.journal.all().filter(isReserved).map(reported) };
      case 'fault.set':
        this.handles.consumeStore = (given as SinkParams<'fault.set'>).consumeStore;
        return {};
      case 'clock.advance':
        await this.timers.advanceTo(this.clock.now() + (given as SinkParams<'clock.advance'>).ms);
        return { now: this.clock.now() };
      case 'shutdown':
        return {};
      default:
        throw noMethod(method);
    }
  }

  async initialize({ now, keys }: Start): Promise<object> {
    this.clock.set(now);
    this.handles.keys = keys.map(({ jwk }) => jwk);
    for (const entry of this.journal.all()) await this.recover(entry);
    const sink = { name: 'reference sink', version: '1' };
    return { protocolVersion: '0.2', sink, sinkId: SINK_ID, capabilities: this.capabilities() };
  }

  /** What was never promised is undone, a post is due at once, and a promise keeps its timer (CEF-PRE-08). */
  async recover(entry: Entry): Promise<void> {
    if (entry.state === 'RESERVING') await this.prepare.undo(entry);
    else if (entry.state === 'POSTING') this.journal.put({ ...entry, retryAt: this.clock.now() });
  }

  capabilities(): Capabilities {
    return {
      prepare: true,
      virtualClock: true,
      world: true,
      callTimeoutMs: 1000,
      retryMs: this.clock.retryMs,
      decisionTrust: 'reread',
      faults: ['consumeStore'],
      revocation: true,
      concurrency: true,
      reservesAt: 'provider',
      webhooks: true,
    };
  }

  stage(staged: Staged): object {
    this.journal.staged.set(this.journal.keyOf(staged), staged.act);
    this.journal.save();
    return {};
  }

  status(child: Child): object {
    const entry = this.journal.get(child);
    if (entry === undefined || entry.state === 'RESERVING') return { state: 'NEVER_PREPARED' };
    return { state: entry.state, ...codeOf(entry.state), handleId: entry.handleId };
  }

  /** A revocation stops later prepares; it does not end a promise (CEF-PRE-10). */
  async revoke({ handleId, generation }: SinkParams<'sink.revoke'>): Promise<object> {
    if (handleId !== undefined) this.journal.revoked.add(handleId);
    if (generation !== undefined) this.journal.generation = generation;
    this.journal.save();
    return {};
  }

  async event(event: ProviderEvent): Promise<object> {
    const key = event.idempotencyKey ?? '';
    const entry = this.journal.all().find((each) => key.startsWith(each.handleId) || key === each.reservationId);
    if (entry !== undefined) await this.effects.onEvent(entry, event);
    return {};
  }

  effectuated(): readonly Entry[] {
    return this.journal.all().filter(({ state }) => state === 'EFFECTUATED');
  }
}
