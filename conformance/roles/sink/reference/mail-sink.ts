/**
 * A sink that cannot prepare, in this process: a mail that is sent when it is told to commit as the last one. It
 * verifies the handle then, keeps its intent, and sends under one key. With a fault it is wrong in one way.
 */

import { verifyHandle } from '../../../../model/composite/handle.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import type { VerificationKey } from '../../../../model/json/signature.ts';
import { ERROR_CODES } from '../../../contract/errors.ts';
import { type CreateTarget, Refusal, type TargetHost, type TargetObject } from '../../../process/targets/in-process.ts';
import { keyOf } from './sink-journal.ts';

const SINK_ID = 'mail-sink';

export const MAIL_FAULTS = [
  'sendsWhenAskedToPrepare',
  'promisesWhatItCannot',
  'sendsAgain',
  'bindsNothing',
  'takesANewKey',
  'forgetsToSend',
] as const;
export type MailFault = (typeof MAIL_FAULTS)[number];

interface Told {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handle: { readonly handleId?: string };
}

interface Mail {
  readonly state: 'POSTING' | 'EFFECTUATED';
  readonly handleId: string;
}

export const mailSink =
  (fault?: MailFault): CreateTarget =>
  (host) =>
    new MailSink(host, fault);

class MailSink implements TargetObject {
  private readonly host: TargetHost;
  private readonly fault: MailFault | undefined;
  private keys: readonly VerificationKey[] = [];
  private now = 0;

  constructor(host: TargetHost, fault: MailFault | undefined) {
    this.host = host;
    this.fault = fault;
  }

  async handle(method: string, given: unknown): Promise<object> {
    const params = given as never;
    switch (method) {
      case 'initialize':
        return this.initialize(params);
      case 'sink.stage': {
        const { act, ...about } = given as {
          readonly compositeId: string;
          readonly childId: string;
          readonly act: object;
        };
        this.host.disk.set(`act of ${keyOf(about)}`, act);
        return {};
      }
      case 'sink.prepare':
        return this.prepare(params);
      case 'sink.commit':
        return this.commit(params);
      case 'sink.abort':
        return { decision: this.mail(params)?.state ?? 'NEVER_PREPARED' };
      case 'sink.status':
        return { state: this.mail(params)?.state ?? 'NEVER_PREPARED' };
      case 'clock.advance':
        this.now += (given as { readonly ms: number }).ms;
        return { now: this.now };
      case 'shutdown':
        return {};
      default:
        throw new Refusal({ code: ERROR_CODES.methodNotFound, message: `no method ${method}` });
    }
  }

  private initialize({
    now,
    keys,
  }: {
    readonly now: number;
    readonly keys: readonly { readonly jwk: VerificationKey }[];
  }): object {
    this.now = now;
    this.keys = keys.map(({ jwk }) => jwk);
    return {
      protocolVersion: '0.1',
      sink: { name: 'mail sink', version: '1' },
      sinkId: SINK_ID,
      capabilities: { prepare: false, virtualClock: true, world: true, retryMs: 1000 },
    };
  }

  private async prepare(told: Told): Promise<object> {
    if (this.fault === 'promisesWhatItCannot') return { decision: 'PREPARED' };
    if (this.fault === 'sendsWhenAskedToPrepare') await this.send(told);
    throw new Refusal({
      code: ERROR_CODES.definite,
      message: 'a mail cannot be reserved',
      data: { kind: 'definite', reasonCode: 'NO_PREPARE' },
    });
  }

  private mail(about: { readonly compositeId: string; readonly childId: string }): Mail | undefined {
    return this.host.disk.get(`mail of ${keyOf(about)}`) as Mail | undefined;
  }

  private async commit(told: Told): Promise<object> {
    const known = this.mail(told);
    if (known?.state === 'EFFECTUATED' && this.fault !== 'sendsAgain') return { decision: 'EFFECTUATED' };
    const code = known === undefined && this.fault !== 'bindsNothing' ? this.refusal(told) : undefined;
    if (code !== undefined) return { decision: 'REJECTED', reasonCode: code };
    return { decision: this.fault === 'forgetsToSend' ? 'NEVER_PREPARED' : await this.send(told) };
  }

  private refusal({ handle, compositeId, compositeDigest, childId }: Told): string | undefined {
    const { verification } = verifyHandle(
      handle,
      {
        act: this.act({ compositeId, childId }) as JsonValue | undefined,
        sinkId: SINK_ID,
        compositeId,
        compositeDigest,
        childId,
        at: this.now,
        generation: 1,
        revoked: false,
        consumeStore: 'up',
      },
      this.keys,
    );
    return verification === 'ok' ? undefined : verification;
  }

  private act(about: { readonly compositeId: string; readonly childId: string }): object | undefined {
    return this.host.disk.get(`act of ${keyOf(about)}`) as object | undefined;
  }

  /** The intent is kept first, and the key is the handle's: whatever dies, there is one mail. */
  private async send({ compositeId, childId, handle }: Told): Promise<'POSTING' | 'EFFECTUATED'> {
    const handleId = String(handle.handleId);
    const keep = (state: Mail['state']) =>
      this.host.disk.set(`mail of ${keyOf({ compositeId, childId })}`, { state, handleId } satisfies Mail);
    keep('POSTING');
    const isNew = this.fault === 'takesANewKey' || this.fault === 'sendsAgain';
    const attempt = isNew ? Number(this.host.disk.get('attempts') ?? 0) : 0;
    if (isNew) this.host.disk.set('attempts', attempt + 1);
    try {
      const { accepted } = (await this.host.call('world.post', {
        compositeId,
        childId,
        handleId,
        act: this.act({ compositeId, childId }) ?? {},
        idempotencyKey: isNew ? `${handleId} ${attempt}` : handleId,
      })) as { readonly accepted: boolean };
      if (!accepted) return 'POSTING';
      keep('EFFECTUATED');
      return 'EFFECTUATED';
    } catch (error) {
      if (error instanceof Refusal) return 'POSTING';
      throw error;
    }
  }
}
