/**
 * Serves `sink.compensate`. A compensation is a new act, such as a refund, that reverses an effect of this sink (CEF-CMP-04). It is verified like any
 * act, and then posted like one, by the hook `reverse`. An effect is reversed at most once (AMB-33).
 *
 * Two entries take part. The compensation has one of its own. The other is that of the *original* child,
 * whose field `reversedBy` locks the effect for one compensation. `kit.ts` calls `receive` under the lock of the compensation's own child. `effects.post`
 * stores the entry that it gets, and makes one attempt. `handles.liveAct` is the staged act.
 */
import {
  CONSUME_STORE_DOWN,
  INVALID_HANDLE,
  rejected,
  retryableError,
  type StateResponse,
  withReceipt,
} from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import type { EffectPoster } from './effects.ts';
import { fieldsOfHandle, handleIdOf, type RequestWithHandle } from './handles.ts';
import { type Child, type ChildEntry, isPosting } from './journal.ts';
import { KitPart } from './part.ts';
import { newEntry } from './prepare.ts';

/** Returns the child whose effect the handle is to reverse, or undefined if it is not the handle of a compensation (CEF-CMP-15). */
export function originalChildOf({ handle, childId }: RequestWithHandle): Child | undefined {
  const { parent } = fieldsOfHandle(handle);
  return typeof parent === 'string' ? { compositeId: parent, childId } : undefined;
}

export class Compensations extends KitPart<CommonParts & { readonly effects: EffectPoster }> {
  async receive(message: RequestWithHandle): Promise<StateResponse> {
    const { journal, effects } = this.sink;
    const [original, known] = [originalChildOf(message), journal.get(message)];
    if (original === undefined) return rejected(INVALID_HANDLE);
    // A compensation that has begun is recognized by its handle's id. It is not verified again, since the handle may have expired.
    const isAnother = known?.handleId !== handleIdOf(message) || known.parent !== original.compositeId;
    if (known !== undefined && isAnother) return rejected(INVALID_HANDLE);
    return journal.using(original, async () => {
      if (known === undefined) return this.begin(message, original);
      if (isPosting(known)) await effects.post(known);
      return this.answer(message, original);
    });
  }

  /**
   * Only the journal knows that two compensations are of one effect. A *suspect* journal may have lost the first of them,
   * so the provider is asked whether this very compensation was made:
   * - If it was, admitting it is safe. A suspect journal looks up before it posts, and so finds the reversal again.
   * - If not, another one may have been made. The compensation is then *in doubt*: an operator is alerted, and the caller gets an error.
   */
  private async begin(message: RequestWithHandle, original: Child): Promise<StateResponse> {
    const { journal, handles, effects, losses } = this.sink;
    const originalEntry = journal.get(original);
    const seemsUnreversed = originalEntry?.state === 'EFFECTUATED' && originalEntry.reversedBy === undefined;
    if (seemsUnreversed && losses.mayHaveLostReversalOf(originalEntry) && handles.verify(message) === 'ok') {
      const earlier = await effects.findEarlier(this.reversalOf(message, originalEntry));
      if (earlier?.kind !== 'accepted') return losses.throwReversalInDoubt(message, originalEntry);
    }
    return this.admit(message, original);
  }

  /**
   * Checks the handle and the effect, and then posts. REJECTED is final, so each temporary error or doubt comes before
   * the rejection that it could be mistaken for. Nothing is awaited between reading the original's entry and locking
   * it, so only one of two compensations is admitted.
   */
  async admit(message: RequestWithHandle, original: Child): Promise<StateResponse> {
    const { journal, handles, effects, losses } = this.sink;
    const [code, handleId, originalEntry] = [handles.verify(message), handleIdOf(message), journal.get(original)];
    // 1. The sink must be able to tell whether the handle is good.
    if (code === CONSUME_STORE_DOWN) throw retryableError(code, 'the consume store is down', { isDefinite: true });
    const wouldReject = code !== 'ok' || originalEntry === undefined;
    if (losses.areSuspected && wouldReject && handles.isSignedForChild(message)) return losses.throwInDoubt(message);
    // 2. The handle must be good, unused, and not taken by another child.
    if (code !== 'ok') return rejected(code);
    if (journal.consumed.has(handleId)) return rejected(INVALID_HANDLE);
    const ownsHandle = journal.claim(handleId, message);
    if (!ownsHandle) return rejected(INVALID_HANDLE);
    // 3. The original must have a confirmed effect, which nothing has reversed.
    if (originalEntry !== undefined && isPosting(originalEntry))
      throw retryableError('NOT_NOW', 'the effect is not confirmed yet', { isDefinite: true });
    if (originalEntry?.state !== 'EFFECTUATED' || originalEntry.reversedBy !== undefined) {
      journal.consume(handleId);
      return rejected(originalEntry?.reversedBy === undefined ? 'NO_EFFECT' : 'ALREADY_REVERSED');
    }
    // 4. Lock the effect, and reverse it.
    journal.put({ ...originalEntry, reversedBy: handleId });
    await effects.post(this.reversalOf(message, originalEntry));
    return this.answer(message, original);
  }

  /** Builds the compensation's entry, with the ids by which the hook `reverse` finds the original effect. */
  private reversalOf(message: RequestWithHandle, originalEntry: ChildEntry): ChildEntry {
    const { handles, effects } = this.sink;
    const { compositeId: parent, effectId, reservationId: parentReservationId } = originalEntry;
    const parentKey = effects.idempotencyKey(originalEntry);
    const reversed = { parent, parentKey, parentReference: effectId ?? '', parentReservationId };
    /** A compensation promises nothing and reserves nothing. */
    const [ttlMs, reservationId, holdMs] = [0, '', 0];
    return { ...newEntry({ ...message, ttlMs }, handles.liveAct(message) ?? {}, reservationId, holdMs), ...reversed };
  }

  /**
   * Reports how the post has ended. If the provider has refused it, the effect is unlocked for another compensation.
   */
  answer(message: RequestWithHandle, original: Child): StateResponse {
    const { journal } = this.sink;
    const entry = journal.get(message) as ChildEntry;
    if (isPosting(entry))
      throw retryableError('NOT_NOW', 'the provider has not confirmed the reversal yet', { isDefinite: false });
    if (entry.state === 'EFFECTUATED') return withReceipt(this.sink, entry, entry.state);
    this.unlockEffect(original, entry);
    return rejected('ACT_REFUSED');
  }

  /** A coordinator tries another compensation only after REJECTED, so the lock is kept until that response. */
  private unlockEffect(original: Child, compensation: ChildEntry): void {
    const { journal } = this.sink;
    const originalEntry = journal.get(original);
    if (originalEntry === undefined) return;
    const { reversedBy, ...unlocked } = originalEntry;
    if (reversedBy === compensation.handleId) journal.put(unlocked);
  }
}
