/**
 * The provider behind a target. Effects and reservations count only if they are seen here. It remembers its response for each idempotency key, as providers do:
 * an acceptance or a permanent refusal is given again, and the same key with another payload is an error.
 */
import { actDigest } from '../../../model/composite/digest.ts';

export interface PostedEffect {
  readonly effectId: string;
  readonly compositeId: string;
  readonly childId: string;
  readonly handleId: string;
  /** Computed here from what reached the provider. */
  readonly actDigest: string;
  readonly at: number;
}

export interface Reservation {
  readonly reservationId: string;
  readonly handleId: string;
  readonly idempotencyKey: string;
  /** When the reservation was made, in ms on the trial's clock. */
  readonly since: number;
  isOpen: boolean;
}

interface Named {
  readonly compositeId: string;
  readonly childId: string;
}

interface Remembered {
  readonly payload: string;
  readonly answer: object;
}

/** `new` has made an effect, and `known` has made none. `key taken` says that the key was used with another payload. A `final` refusal is permanent. */
export type PostOutcome =
  | {
      readonly kind: 'new' | 'known';
      readonly answer: { readonly accepted: boolean; readonly providerReference?: string; readonly final?: boolean };
    }
  | { readonly kind: 'key taken' };

export class Provider {
  readonly effects: PostedEffect[] = [];
  readonly reservations = new Map<string, Reservation>();
  /** By idempotency key. `forgetKeys` keeps only the ids of the effects, for look-ups. */
  private readonly postsByKey = new Map<string, Remembered>();
  private readonly expiredHandles = new Set<string>();
  private readonly referencesOfForgottenKeys = new Map<string, string>();
  private readonly lastKeyByChild = new Map<string, string>();
  private readonly compositeByKey = new Map<string, string>();

  /** Returns false, and changes nothing, if a reservation with this id is already open. */
  reserve(reservationId: string, handleId: string, since: number, idempotencyKey = reservationId): boolean {
    const known = this.reservations.get(reservationId);
    if (known?.isOpen === true) return false;
    this.reservations.set(reservationId, { reservationId, handleId, idempotencyKey, since, isOpen: true });
    return true;
  }

  /** Returns the reservation that has ended, or undefined if none with this id was open. */
  release(reservationId: string): Reservation | undefined {
    const known = this.reservations.get(reservationId);
    if (known === undefined || !known.isOpen) return undefined;
    known.isOpen = false;
    return known;
  }

  openFor(handleId: string): readonly Reservation[] {
    return [...this.reservations.values()].filter((each) => each.isOpen && each.handleId === handleId);
  }

  post(post: {
    readonly compositeId: string;
    readonly childId: string;
    readonly handleId: string;
    readonly act: object;
    readonly idempotencyKey: string;
    readonly at: number;
  }): PostOutcome {
    const { act, idempotencyKey, at, ...about } = post;
    const digest = actDigest(act);
    const payload = `${about.compositeId}\n${about.childId}\n${digest}`;
    const known = this.postsByKey.get(idempotencyKey);
    if (known !== undefined) {
      return known.payload === payload
        ? { kind: 'known', answer: known.answer as { accepted: boolean } }
        : { kind: 'key taken' };
    }
    if (this.expiredHandles.has(about.handleId)) {
      this.refusePermanently(idempotencyKey, act, about);
      return { kind: 'known', answer: { accepted: false, final: true } };
    }
    const effectId = `effect-${this.effects.length + 1}`;
    const answer = { accepted: true, providerReference: effectId };
    this.effects.push({ effectId, ...about, actDigest: digest, at });
    for (const reservation of this.openFor(about.handleId)) reservation.isOpen = false;
    this.postsByKey.set(idempotencyKey, { payload, answer });
    return { kind: 'new', answer };
  }

  refusePermanently(
    idempotencyKey: string,
    act: object,
    about: { readonly compositeId: string; readonly childId: string },
  ): void {
    const payload = `${about.compositeId}\n${about.childId}\n${actDigest(act)}`;
    this.postsByKey.set(idempotencyKey, { payload, answer: { accepted: false, final: true } });
  }

  /** Returns the id of the effect that was posted under this key or has this reference, if there is one. */
  lookup(key: string | undefined, reference: string | undefined): string | undefined {
    const answer =
      key === undefined ? undefined : (this.postsByKey.get(key)?.answer as { providerReference?: string } | undefined);
    return (
      answer?.providerReference ??
      this.referencesOfForgottenKeys.get(key ?? '') ??
      this.effects.find(({ effectId }) => effectId === reference)?.effectId
    );
  }

  /** Remembers the key of a post for a child, also if the post failed. */
  noteKey({ compositeId, childId, idempotencyKey }: Named & { readonly idempotencyKey: string }): void {
    this.lastKeyByChild.set(`${compositeId}\n${childId}`, idempotencyKey);
    this.compositeByKey.set(idempotencyKey, compositeId);
  }

  /** Returns the composite for which a post was tried under this key. */
  compositeOf(key: string | undefined): string | undefined {
    return key === undefined ? undefined : this.compositeByKey.get(key);
  }

  /** The key of the last post that was tried for the child. */
  keyOf({ compositeId, childId }: Named): string | undefined {
    return this.lastKeyByChild.get(`${compositeId}\n${childId}`);
  }

  /** Adds an effect that was made elsewhere, and that a probe or the target has reported. */
  addReportedEffect(
    effect: Pick<PostedEffect, 'compositeId' | 'childId' | 'actDigest'>,
    handleId: string,
    at: number,
  ): PostedEffect {
    const noted = { effectId: `effect-${this.effects.length + 1}`, handleId, at, ...effect };
    this.effects.push(noted);
    for (const reservation of this.openFor(handleId)) reservation.isOpen = false;
    return noted;
  }

  /** Forgets all idempotency keys, as providers do after a day. A retry under a key is then a new post. What was posted can still be looked up. */
  forgetKeys(): void {
    for (const [key, { answer }] of this.postsByKey) {
      const { providerReference } = answer as { readonly providerReference?: string };
      if (providerReference !== undefined) this.referencesOfForgottenKeys.set(key, providerReference);
    }
    this.postsByKey.clear();
  }

  /** Ends the reservations of a handle on the provider's own initiative. Every later post for that handle is refused (the draft's ambiguity AMB-25). */
  expire(handleId: string): void {
    for (const reservation of this.openFor(handleId)) reservation.isOpen = false;
    this.expiredHandles.add(handleId);
  }

  /** The handles of the reservations that were made at `at` or earlier, and are still open. */
  reservedBefore(at: number): readonly string[] {
    return [...this.reservations.values()]
      .filter((each) => each.isOpen && each.since <= at)
      .map((each) => each.handleId);
  }

  hasExpired(handleId: string): boolean {
    return this.expiredHandles.has(handleId);
  }

  effectsOf(compositeId: string, childId: string): readonly PostedEffect[] {
    return this.effects.filter((effect) => effect.compositeId === compositeId && effect.childId === childId);
  }
}
