/**
 * Serves the prepares and commits of a post-only sink, which cannot reserve (CEF-PRE-12, CEF-PRE-14). It refuses every prepare. The coordinator sends
 * it a commit as the last child. The sink verifies the handle then, and posts like any other, without reading the log.
 */
import { INVALID_HANDLE, rejected, retryableError, type StateResponse } from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import type { EffectPoster } from './effects.ts';
import { handleIdOf, type RequestWithHandle } from './handles.ts';
import { isPosting } from './journal.ts';
import type { JournalClaim } from './journal-claim.ts';
import type { Messages } from './messages.ts';
import { KitPart } from './part.ts';
import { newEntry } from './prepare.ts';

export class Mitigation extends KitPart<
  CommonParts & { readonly effects: EffectPoster; readonly messages: Messages; readonly claim: JournalClaim }
> {
  async prepare(_: RequestWithHandle): Promise<StateResponse> {
    throw retryableError('NO_PREPARE', 'this sink cannot reserve', { isDefinite: true });
  }

  async commit(message: RequestWithHandle): Promise<StateResponse> {
    const { journal, handles, effects, messages, losses, claim } = this.sink;
    const entry = journal.get(message);
    if (entry === undefined) {
      // The first commit needs the journal's claim of the sink's id, a valid handle, and the child's claim of that handle.
      if (!claim.isOwn && handles.isSignedForChild(message)) await claim.requireForPost();
      const code = handles.verify(message);
      if (code === 'ok')
        return journal.claim(handleIdOf(message), message) ? this.send(message) : rejected(INVALID_HANDLE);
      // A suspect journal may have lost the entry of a child that has posted, so it must not respond REJECTED.
      return losses.areSuspected && handles.isSignedForChild(message) ? losses.throwInDoubt(message) : rejected(code);
    }
    if (entry.handleId !== handleIdOf(message)) return rejected(INVALID_HANDLE);
    if (isPosting(entry)) await effects.post(entry);
    return messages.answer(message);
  }

  /** Creates the child's entry, and posts. */
  async send(message: RequestWithHandle): Promise<StateResponse> {
    const { handles, effects, messages } = this.sink;
    // Nothing is promised or reserved, so the TTL and the reservation's length are 0, and the reservation's id is empty.
    await effects.post(newEntry({ ...message, ttlMs: 0 }, handles.liveAct(message) ?? {}, '', 0));
    return messages.answer(message);
  }
}
