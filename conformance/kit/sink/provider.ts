/** Calls the vendor's hooks, and only once the journal holds what has led to the call. */
import { type HookName, hookFor, OUTCOMES, type Outcome, refuseLongReference } from './hooks.ts';
import type { Journal, Reservation } from './journal.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';
import type { Repeats } from './repeats.ts';

export interface Told<Name extends HookName> {
  readonly outcome: (typeof OUTCOMES)[Name][number];
  /** Empty if the hook gave none. */
  readonly reference: string;
  readonly acceptedAs?: string;
}

/** `open`: refused for now, or not known. */
export type Posted =
  | { readonly kind: 'accepted'; readonly reference: string }
  | { readonly kind: 'refused' | 'open'; readonly acceptedAs?: string };

type Attempted = Reservation & { readonly attempts?: number };

const UNKNOWN = { outcome: 'unknown', reference: '' } as const;

const isOpen = ({ outcome }: { readonly outcome: Outcome }): boolean => outcome === 'unknown' || outcome === 'not now';

const postedIn = ({ outcome, reference, ...more }: Told<'post' | 'lookUp'>): Posted =>
  outcome === 'done' ? { kind: 'accepted', reference } : { kind: outcome === 'refused' ? 'refused' : 'open', ...more };

/** Throws if it is no answer of this hook. */
function toldIn<Name extends HookName>(name: Name, answer: unknown): Told<Name> {
  const { outcome, reference, acceptedAs } = Object(typeof answer === 'string' ? { outcome: answer } : answer);
  const own: readonly Outcome[] = OUTCOMES[name];
  if (!own.includes(outcome)) throw new Error(`its answer is none of: ${own.join(', ')}`);
  refuseLongReference(reference);
  return { outcome, reference: String(reference ?? ''), ...(typeof acceptedAs === 'string' && { acceptedAs }) };
}

export class Provider extends Part<{
  readonly outside: Outside;
  readonly journal: Journal;
  readonly repeats: Repeats;
}> {
  reserve(reservation: Attempted): Promise<Told<'reserve'>> {
    return this.ask('reserve', reservation, reservation.reservationId);
  }

  /** True if the provider has confirmed that nothing is held. */
  async release(reservation: Attempted): Promise<boolean> {
    const { outcome } = await this.ask('release', reservation, `release ${reservation.reservationId}`);
    return outcome === 'done' || outcome === 'absent';
  }

  async post(reservation: Attempted, idempotencyKey: string): Promise<Posted> {
    return postedIn(await this.ask('post', reservation, idempotencyKey));
  }

  /** Undefined only if the provider says that there is no such effect; a failed look-up leaves the question open. */
  async lookUp(reservation: Attempted, idempotencyKey: string): Promise<Posted | undefined> {
    const told = await this.ask('lookUp', reservation, idempotencyKey);
    return told.outcome === 'absent' ? undefined : postedIn(told);
  }

  private async ask<Name extends HookName>(name: Name, about: Attempted, key: string): Promise<Told<Name>> {
    const { journal, repeats } = this.sink;
    await journal.rows.durable();
    /** A repeated post has its place already. */
    const isRepeat = name === 'release' && (about.attempts ?? 0) > 0;
    if (!isRepeat) return this.call(name, about, key);
    return (await repeats.run(() => this.call(name, about, key), isOpen)) ?? UNKNOWN;
  }

  /** A hook gets a copy of the act, so that it cannot change what a later attempt posts. */
  private async call<Name extends HookName>(name: Name, about: Reservation, key: string): Promise<Told<Name>> {
    const { outside } = this.sink;
    const { reservationId, reservationReference, holdMs, compositeId, childId, handleId } = about;
    const names = { idempotencyKey: key, reservationId, reservationReference, compositeId, childId, handleId };
    const { parent, parentKey = '', parentReference = '', parentReservationId = '', acceptedAs } = about;
    const hook = hookFor(name, about);
    try {
      const call = {
        ...names,
        ...(parent !== undefined && { parent, parentKey, parentReference, parentReservationId }),
        ...(acceptedAs !== undefined && { acceptedAs }),
        holdMs,
        act: JSON.parse(JSON.stringify(about.act)),
      };
      const answer = await outside.inTime(outside.hooks[hook]?.(call));
      const { outcome, why } = Object(answer);
      if (why !== undefined && (outcome === 'unknown' || outcome === 'refused'))
        outside.warn(`the hook ${hook} ${outcome === 'refused' ? outcome : 'failed'}`, new Error(why), {
          compositeId,
          childId,
        });
      return toldIn(name, answer);
    } catch (error) {
      outside.warn(`the hook ${hook} failed`, error, { compositeId, childId });
      return UNKNOWN;
    }
  }
}
