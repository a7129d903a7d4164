/**
 * A sink that cannot prepare: it sends a mail when it is told to commit as the last child. It verifies the handle
 * then, records its intent, and sends under one key.
 */
import { verifyHandle } from '../../../../model/composite/handle.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import type { VerificationKey } from '../../../../model/json/signature.ts';
import type { Verification } from '../../../../model/names.ts';
import { Refusal, type TargetHost, type TargetObject } from '../../../process/targets/in-process.ts';
import { type Answer, ask, noMethod, notNow, rejected } from './answers.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, childKey } from './journal.ts';
import type { ProviderAnswer } from './provider.ts';
import type { Staged, Start } from './reference-sink.ts';

const SINK_ID = 'mail-sink';

export class MailSink implements TargetObject {
  readonly host: TargetHost;
  private keys: readonly VerificationKey[] = [];
  private now = 0;

  constructor(host: TargetHost) {
    this.host = host;
  }

  async handle(method: string, given: unknown): Promise<object> {
    const params = given as never;
    switch (method) {
      case 'initialize':
        return this.initialize(params);
      case 'sink.stage':
        this.host.disk.set(`act of ${childKey(params)}`, (given as Staged).act);
        return {};
      case 'sink.prepare':
        return this.prepare(params);
      case 'sink.commit':
        return this.commit(params);
      case 'sink.abort':
        return { decision: this.state(params) };
      case 'sink.status':
        return { state: this.state(params) };
      case 'clock.advance':
        this.now += (given as { readonly ms: number }).ms;
        return { now: this.now };
      case 'shutdown':
        return {};
      default:
        throw noMethod(method);
    }
  }

  initialize({ now, keys }: Start): object {
    this.now = now;
    this.keys = keys.map(({ jwk }) => jwk);
    const capabilities = { prepare: false, virtualClock: true, world: true, retryMs: 1000 };
    return { protocolVersion: '0.2', sink: { name: 'mail sink', version: '1' }, sinkId: SINK_ID, capabilities };
  }

  async prepare(_: Presented): Promise<Answer> {
    throw notNow('NO_PREPARE', 'a mail cannot be reserved', true);
  }

  async commit(message: Presented): Promise<Answer> {
    const state = this.state(message);
    if (state === 'EFFECTUATED') return { decision: state };
    const code = state === 'POSTING' ? 'ok' : this.verify(message);
    return code === 'ok' ? this.send(message) : rejected(code);
  }

  verify({ handle, compositeId, compositeDigest, childId }: Presented): Verification {
    const bound = { act: this.act({ compositeId, childId }), sinkId: SINK_ID, compositeId, compositeDigest, childId };
    const current = { at: this.now, generation: 1, revoked: false, consumeStore: 'up' } as const;
    return verifyHandle(handle, { ...bound, ...current }, this.keys).verification;
  }

  /** The intent is on disk first and all attempts have one key, so there is one mail wherever the sink crashes. */
  async send(message: Presented): Promise<Answer> {
    const { compositeId, childId } = message;
    const mail = { compositeId, childId, handleId: handleIdOf(message), act: this.act(message) ?? {} };
    this.host.disk.set(`state of ${childKey(message)}`, 'POSTING');
    const params = { ...mail, idempotencyKey: this.idempotencyKey(message) };
    const answer = await ask<ProviderAnswer>(this.host, 'world.post', params);
    if (answer instanceof Refusal || !answer.accepted) return { decision: 'POSTING' };
    this.host.disk.set(`state of ${childKey(message)}`, 'EFFECTUATED');
    return { decision: 'EFFECTUATED' };
  }

  idempotencyKey(message: Presented): string {
    return handleIdOf(message);
  }

  state(child: Child): string {
    return String(this.host.disk.get(`state of ${childKey(child)}`) ?? 'NEVER_PREPARED');
  }

  private act(child: Child): JsonValue | undefined {
    return this.host.disk.get(`act of ${childKey(child)}`) as JsonValue | undefined;
  }
}
