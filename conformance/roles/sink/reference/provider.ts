/** The client of the provider, where reservations and effects are made. Every call has an idempotency key. */
import { isDefinite } from '../../../contract/errors.ts';
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import { ask } from './answers.ts';
import type { Entry, Reservation } from './journal.ts';
import { Part } from './part.ts';

/** `unknown`: the answer was lost, so the reservation may exist. */
export type Reserved = 'accepted' | 'refused' | 'not now' | 'unknown';
/** `open`: refused for now, or not known. */
export type Posted = { readonly kind: 'accepted'; readonly reference: string } | { readonly kind: 'refused' | 'open' };

export interface ProviderAnswer {
  readonly accepted?: boolean;
  readonly final?: boolean;
  readonly found?: boolean;
  readonly providerReference?: string;
}

export class Provider extends Part<{ readonly host: TargetHost }> {
  async reserve({ reservationId, handleId, compositeId, childId }: Reservation): Promise<Reserved> {
    const params = { reservationId, handleId, compositeId, childId, idempotencyKey: reservationId };
    const answer = await ask<ProviderAnswer>(this.sink.host, 'world.reserve', params);
    if (answer instanceof Refusal) return isDefinite(answer.error) ? 'not now' : 'unknown';
    return answer.accepted ? 'accepted' : answer.final ? 'refused' : 'not now';
  }

  /** True if the provider has confirmed the release. */
  async release({ reservationId, handleId }: Reservation): Promise<boolean> {
    const params = { reservationId, handleId, idempotencyKey: `release ${reservationId}` };
    const answer = await ask<ProviderAnswer>(this.sink.host, 'world.release', params);
    return !(answer instanceof Refusal) && answer.accepted === true;
  }

  async post({ compositeId, childId, act, handleId }: Entry, idempotencyKey: string): Promise<Posted> {
    const params = { effectId: `effect of ${handleId}`, compositeId, childId, act, handleId, idempotencyKey };
    const answer = await ask<ProviderAnswer>(this.sink.host, 'world.post', params);
    if (answer instanceof Refusal) return { kind: 'open' };
    if (answer.accepted) return { kind: 'accepted', reference: answer.providerReference ?? '' };
    return { kind: answer.final ? 'refused' : 'open' };
  }

  /** Undefined only if the provider says that there is no such effect; a failed look-up leaves the question open. */
  async lookUp(idempotencyKey: string): Promise<Posted | undefined> {
    const answer = await ask<ProviderAnswer>(this.sink.host, 'world.lookup', { idempotencyKey });
    if (answer instanceof Refusal) return { kind: 'open' };
    return answer.found ? { kind: 'accepted', reference: answer.providerReference ?? '' } : undefined;
  }
}
