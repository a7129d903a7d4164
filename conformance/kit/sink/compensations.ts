/**
 * `sink.compensate`: a new act that reverses an effect of this sink (CEF-CMP-04). It is verified like any act, and then
 * posted like one, by the hook `reverse`. An effect is reversed at most once (AMB-33).
 */
import { type Answer, notNow, rejected, withReceipt } from './answers.ts';
import type { Effects } from './effects.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, type Entry, isPosting } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import { newEntry } from './prepare.ts';

/** The child whose effect the handle is to reverse; undefined if it is no handle of a compensation (CEF-CMP-15). */
export function originalOf({ handle, childId }: Presented): Child | undefined {
  const { parent } = Object(handle);
  return typeof parent === 'string' ? { compositeId: parent, childId } : undefined;
}

export class Compensations extends Part<Ports & { readonly effects: Effects }> {
  async receive(message: Presented): Promise<Answer> {
    const { journal, effects } = this.sink;
    const [original, known] = [originalOf(message), journal.get(message)];
    if (original === undefined) return rejected('EF-040');
    /** Once it has begun, it is known by its handle's id, so no expiry, staged act or retired key can deny it. */
    const isAnother = known?.handleId !== handleIdOf(message) || known.parent !== original.compositeId;
    if (known !== undefined && isAnother) return rejected('EF-040');
    return journal.using(original, async () => {
      if (known === undefined) return this.begin(message, original);
      if (isPosting(known)) await effects.post(known);
      return this.answer(message, original);
    });
  }

  /**
   * Only the journal knows that two compensations are of one effect. If it may have lost the first, the provider can
   * say no more than whether this very compensation was made.
   */
  private async begin(message: Presented, original: Child): Promise<Answer> {
    const { journal, handles, effects, losses } = this.sink;
    const effect = journal.get(original);
    const seemsUnreversed = effect?.state === 'EFFECTUATED' && effect.reversedBy === undefined;
    if (seemsUnreversed && losses.mayHaveLostReversalOf(effect) && handles.verify(message) === 'ok') {
      const earlier = await effects.findEarlier(this.reversalOf(message, effect));
      if (earlier?.kind !== 'accepted') return losses.doubtReversal(message, effect);
    }
    return this.admit(message, original);
  }

  /** Nothing is awaited between the look at the effect and the intent, so two compensations cannot both pass. */
  async admit(message: Presented, original: Child): Promise<Answer> {
    const { journal, handles, effects, losses } = this.sink;
    const [code, handleId, effect] = [handles.verify(message), handleIdOf(message), journal.get(original)];
    if (code === 'EF-081') throw notNow(code, 'the consume store is down', true);
    if (losses.areSuspected && (code !== 'ok' || effect === undefined) && handles.isGenuine(message))
      return losses.doubt(message);
    if (code !== 'ok') return rejected(code);
    if (journal.consumed.has(handleId) || !journal.claim(handleId, message)) return rejected('EF-040');
    if (effect !== undefined && isPosting(effect)) throw notNow('NOT_NOW', 'the effect is not confirmed yet', true);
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
    return { ...newEntry({ ...message, ttlMs: 0 }, handles.liveAct(message) ?? {}, '', 0), ...reversed };
  }

  /** A coordinator tries another compensation only after REJECTED, so that answer frees the effect for it. */
  answer(message: Presented, original: Child): Answer {
    const { journal } = this.sink;
    const entry = journal.get(message) as Entry;
    if (isPosting(entry)) throw notNow('NOT_NOW', 'the provider has not confirmed the reversal yet', false);
    if (entry.state === 'EFFECTUATED') return withReceipt(this.sink, entry, entry.state);
    const { reversedBy, ...effect } = journal.get(original) ?? entry;
    if (reversedBy === entry.handleId) journal.put(effect);
    return rejected('ACT_REFUSED');
  }
}
