/**
 * `sink.compensate`: a new act, such as a refund, that reverses an effect of this sink (CEF-CMP-04). It is verified
 * like any act, and then posted like one, by the hook `reverse`. An effect is reversed at most once (AMB-33).
 *
 * Two entries take part. The compensation has one of its own. The *original* child has the entry called `effect` here,
 * whose field `reversedBy` locks the effect for one compensation.
 */
import { type Answer, CONSUME_STORE_DOWN, INVALID_HANDLE, notNow, rejected, withReceipt } from './answers.ts';
import type { Effects } from './effects.ts';
import { fieldsOfHandle, handleIdOf, type Presented } from './handles.ts';
import { type Child, type Entry, isPosting } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import { newEntry } from './prepare.ts';

/** The child whose effect the handle is to reverse; undefined if it is no handle of a compensation (CEF-CMP-15). */
export function originalOf({ handle, childId }: Presented): Child | undefined {
  const { parent } = fieldsOfHandle(handle);
  return typeof parent === 'string' ? { compositeId: parent, childId } : undefined;
}

export class Compensations extends Part<Ports & { readonly effects: Effects }> {
  async receive(message: Presented): Promise<Answer> {
    const { journal, effects } = this.sink;
    const [original, known] = [originalOf(message), journal.get(message)];
    if (original === undefined) return rejected(INVALID_HANDLE);
    /** Once it has begun, it is known by its handle's id, so no expiry, staged act or retired key can deny it. */
    const isAnother = known?.handleId !== handleIdOf(message) || known.parent !== original.compositeId;
    if (known !== undefined && isAnother) return rejected(INVALID_HANDLE);
    return journal.using(original, async () => {
      if (known === undefined) return this.begin(message, original);
      if (isPosting(known)) await effects.post(known);
      return this.answer(message, original);
    });
  }

  /**
   * Only the journal knows that two compensations are of one effect. If it may have lost the first, the provider can
   * say no more than whether this very compensation was made. If it was, admitting it is safe: a suspect journal looks
   * up before it posts, and so finds the reversal again. If not, another one may have been made, and the compensation
   * is in doubt.
   */
  private async begin(message: Presented, original: Child): Promise<Answer> {
    const { journal, handles, effects, losses } = this.sink;
    const effect = journal.get(original);
    const seemsUnreversed = effect?.state === 'EFFECTUATED' && effect.reversedBy === undefined;
    if (seemsUnreversed && losses.mayHaveLostReversalOf(effect) && handles.verify(message) === 'ok') {
      const earlier = await effects.findEarlier(this.reversalOf(message, effect));
      if (earlier?.kind !== 'accepted') return losses.throwReversalInDoubt(message, effect);
    }
    return this.admit(message, original);
  }

  /**
   * Checks the handle, then the effect, and then posts. REJECTED is final, so whatever may pass or is in doubt is
   * thrown before the rejection that it could be mistaken for. Nothing is awaited between reading the effect and
   * locking it, so two compensations cannot both pass.
   */
  async admit(message: Presented, original: Child): Promise<Answer> {
    const { journal, handles, effects, losses } = this.sink;
    const [code, handleId, effect] = [handles.verify(message), handleIdOf(message), journal.get(original)];
    if (code === CONSUME_STORE_DOWN) throw notNow(code, 'the consume store is down', { isDefinite: true });
    const wouldReject = code !== 'ok' || effect === undefined;
    if (losses.areSuspected && wouldReject && handles.isGenuine(message)) return losses.throwInDoubt(message);
    if (code !== 'ok') return rejected(code);
    if (journal.consumed.has(handleId)) return rejected(INVALID_HANDLE);
    const ownsHandle = journal.claim(handleId, message);
    if (!ownsHandle) return rejected(INVALID_HANDLE);
    if (effect !== undefined && isPosting(effect))
      throw notNow('NOT_NOW', 'the effect is not confirmed yet', { isDefinite: true });
    if (effect?.state !== 'EFFECTUATED' || effect.reversedBy !== undefined) {
      journal.consume(handleId);
      return rejected(effect?.reversedBy === undefined ? 'NO_EFFECT' : 'ALREADY_REVERSED');
    }
    journal.put({ ...effect, reversedBy: handleId });
    await effects.post(this.reversalOf(message, effect));
    return this.answer(message, original);
  }

  private reversalOf(message: Presented, effect: Entry): Entry {
    const { handles, effects } = this.sink;
    const { compositeId: parent, effectId, reservationId: parentReservationId } = effect;
    const parentKey = effects.idempotencyKey(effect);
    const reversed = { parent, parentKey, parentReference: effectId ?? '', parentReservationId };
    /** A compensation promises nothing and reserves nothing. */
    const [ttlMs, reservationId, holdMs] = [0, '', 0];
    return { ...newEntry({ ...message, ttlMs }, handles.liveAct(message) ?? {}, reservationId, holdMs), ...reversed };
  }

  /**
   * Reports how the post has ended. If the provider has refused it, the effect is unlocked for another compensation.
   */
  answer(message: Presented, original: Child): Answer {
    const { journal } = this.sink;
    const entry = journal.get(message) as Entry;
    if (isPosting(entry))
      throw notNow('NOT_NOW', 'the provider has not confirmed the reversal yet', { isDefinite: false });
    if (entry.state === 'EFFECTUATED') return withReceipt(this.sink, entry, entry.state);
    this.unlockEffect(original, entry);
    return rejected('ACT_REFUSED');
  }

  /** A coordinator tries another compensation only after REJECTED, so the lock is kept until that response. */
  private unlockEffect(original: Child, compensation: Entry): void {
    const { journal } = this.sink;
    const effect = journal.get(original);
    if (effect === undefined) return;
    const { reversedBy, ...unlocked } = effect;
    if (reversedBy === compensation.handleId) journal.put(unlocked);
  }
}
