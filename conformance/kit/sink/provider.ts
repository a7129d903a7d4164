/**
 * Calls the vendor's hooks for the other parts of the kit. Each call first waits until the journal is durable, so that a crash cannot lose what has
 * led to the call. No failure of a hook is thrown: it is logged, and becomes the outcome `unknown`.
 */
import { isObject } from '../../io/values.ts';
import { type HookName, hookFor, OUTCOMES, type Outcome, refuseLongReference } from './hooks.ts';
import type { KitJournal, Reservation } from './journal.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';
import type { Retries } from './retries.ts';

export interface HookResult<Name extends HookName> {
  readonly outcome: (typeof OUTCOMES)[Name][number];
  /** The provider's id for the reservation or the effect. It is empty if the hook gave none. */
  readonly reference: string;
  /** The id under which the provider has accepted a post that it does not show yet. */
  readonly acceptedAs?: string;
}

/** The result of a post or a look-up. `refused` is permanent. `open` means refused for now, or not known, so the sink must try again. */
export type PostAttemptResult =
  | { readonly kind: 'accepted'; readonly reference: string }
  | { readonly kind: 'refused' | 'open'; readonly acceptedAs?: string };

type ReservationWithAttempts = Reservation & { readonly attempts?: number };

const UNKNOWN = { outcome: 'unknown', reference: '' } as const;

const needsRetry = ({ outcome }: { readonly outcome: Outcome }): boolean =>
  outcome === 'unknown' || outcome === 'not now';

const postResultOf = ({ outcome, reference, ...more }: HookResult<'post' | 'lookUp'>): PostAttemptResult =>
  outcome === 'done' ? { kind: 'accepted', reference } : { kind: outcome === 'refused' ? 'refused' : 'open', ...more };

/** A hook returns an outcome alone, or an object with one. */
function fieldsIn(answer: unknown): Readonly<Record<string, unknown>> {
  if (typeof answer === 'string') return { outcome: answer };
  return isObject(answer) ? answer : {};
}

/** Validates what a hook has returned. It throws if that has no outcome which this hook may give. */
function resultIn<Name extends HookName>(name: Name, answer: unknown): HookResult<Name> {
  const { outcome: returned, reference, acceptedAs } = fieldsIn(answer);
  const allowed: readonly HookResult<Name>['outcome'][] = OUTCOMES[name];
  const outcome = allowed.find((each) => each === returned);
  if (outcome === undefined) throw new Error(`its answer is none of: ${allowed.join(', ')}`);
  refuseLongReference(reference);
  return { outcome, reference: String(reference ?? ''), ...(typeof acceptedAs === 'string' && { acceptedAs }) };
}

export class Provider extends KitPart<{
  readonly outside: KitDependencies;
  readonly journal: KitJournal;
  readonly retries: Retries;
}> {
  reserve(reservation: ReservationWithAttempts): Promise<HookResult<'reserve'>> {
    return this.ask('reserve', reservation, reservation.reservationId);
  }

  /** Returns true if the provider has confirmed that nothing is reserved. */
  async release(reservation: ReservationWithAttempts): Promise<boolean> {
    const { outcome } = await this.ask('release', reservation, `release ${reservation.reservationId}`);
    return outcome === 'done' || outcome === 'absent';
  }

  async post(reservation: ReservationWithAttempts, idempotencyKey: string): Promise<PostAttemptResult> {
    return postResultOf(await this.ask('post', reservation, idempotencyKey));
  }

  /** Returns undefined only if the provider says that there is no such effect. A failed look-up gives `open`. */
  async lookUp(reservation: ReservationWithAttempts, idempotencyKey: string): Promise<PostAttemptResult | undefined> {
    const result = await this.ask('lookUp', reservation, idempotencyKey);
    return result.outcome === 'absent' ? undefined : postResultOf(result);
  }

  private async ask<Name extends HookName>(
    name: Name,
    about: ReservationWithAttempts,
    key: string,
  ): Promise<HookResult<Name>> {
    const { journal, retries } = this.sink;
    await journal.rows.durable();
    // Retries are limited by the slots of `retries.ts`. A repeated post has its slot already (`effects.ts`), so only a release needs one.
    const isRepeat = name === 'release' && (about.attempts ?? 0) > 0;
    if (!isRepeat) return this.call(name, about, key);
    return (await retries.run(() => this.call(name, about, key), needsRetry)) ?? UNKNOWN;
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
      const answer = await outside.withTimeout(outside.hooks[hook]?.(call));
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
