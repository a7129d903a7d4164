/** Calls the vendor's hooks, and only once the journal holds what has led to the call. */
import { isObject } from '../../io/values.ts';
import { type HookName, hookFor, OUTCOMES, type Outcome, refuseLongReference } from './hooks.ts';
import type { Journal, Reservation } from './journal.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';
import type { Retries } from './retries.ts';

export interface HookResult<Name extends HookName> {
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

const postedIn = ({ outcome, reference, ...more }: HookResult<'post' | 'lookUp'>): Posted =>
  outcome === 'done' ? { kind: 'accepted', reference } : { kind: outcome === 'refused' ? 'refused' : 'open', ...more };

/** A hook returns an outcome alone, or an object with one. */
function fieldsIn(answer: unknown): Readonly<Record<string, unknown>> {
  if (typeof answer === 'string') return { outcome: answer };
  return isObject(answer) ? answer : {};
}

/** Throws if it is no answer of this hook. */
function resultIn<Name extends HookName>(name: Name, answer: unknown): HookResult<Name> {
  const { outcome: given, reference, acceptedAs } = fieldsIn(answer);
  const own: readonly HookResult<Name>['outcome'][] = OUTCOMES[name];
  const outcome = own.find((each) => each === given);
  if (outcome === undefined) throw new Error(`its answer is none of: ${own.join(', ')}`);
  refuseLongReference(reference);
  return { outcome, reference: String(reference ?? ''), ...(typeof acceptedAs === 'string' && { acceptedAs }) };
}

export class Provider extends Part<{
  readonly outside: Outside;
  readonly journal: Journal;
  readonly retries: Retries;
}> {
  reserve(reservation: Attempted): Promise<HookResult<'reserve'>> {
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
    const result = await this.ask('lookUp', reservation, idempotencyKey);
    return result.outcome === 'absent' ? undefined : postedIn(result);
  }

  private async ask<Name extends HookName>(name: Name, about: Attempted, key: string): Promise<HookResult<Name>> {
    const { journal, retries } = this.sink;
    await journal.rows.durable();
    /** A repeated post holds its slot already (`effects.ts`), so only a repeated release needs one. */
    const isRepeat = name === 'release' && (about.attempts ?? 0) > 0;
    if (!isRepeat) return this.call(name, about, key);
    return (await retries.run(() => this.call(name, about, key), isOpen)) ?? UNKNOWN;
  }

  /** A hook gets a copy of the act, so that it cannot change what a later attempt posts. */
  private async call<Name extends HookName>(name: Name, about: Reservation, key: string): Promise<HookResult<Name>> {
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
      const { outcome, why } = fieldsIn(answer);
      if (why !== undefined && (outcome === 'unknown' || outcome === 'refused'))
        outside.warn(`the hook ${hook} ${outcome === 'refused' ? outcome : 'failed'}`, new Error(String(why)), {
          compositeId,
          childId,
        });
      return resultIn(name, answer);
    } catch (error) {
      outside.warn(`the hook ${hook} failed`, error, { compositeId, childId });
      return UNKNOWN;
    }
  }
}
