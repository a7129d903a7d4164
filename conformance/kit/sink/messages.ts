/**
 * Serves `sink.commit` and `sink.abort`. Either message may be wrong, so the sink treats both only as a reason to read the log. `kit.ts` calls
 * `receive` under the child's lock.
 */
import type { Decision } from '../../../model/names.ts';
import { alertAbout, sendAlert } from './alerts.ts';
import { INVALID_HANDLE, rejected, retryableError, type StateResponse, withReceipt } from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import { ANOTHER_LOG, type Decisions } from './decisions.ts';
import type { EffectPoster } from './effects.ts';
import { handleIdOf, type RequestWithHandle } from './handles.ts';
import { awaitsDecision, type Child, type ChildEntry } from './journal.ts';
import { KitPart } from './part.ts';

export class Messages extends KitPart<CommonParts & { readonly decisions: Decisions; readonly effects: EffectPoster }> {
  /** `claimed` is the decision that the message claims. */
  async receive(message: RequestWithHandle, claimed?: Decision): Promise<StateResponse> {
    const entry = this.sink.journal.get(message);
    if (entry === undefined) return this.withoutPromise(message);
    if (entry.handleId !== handleIdOf(message)) return rejected(INVALID_HANDLE);
    await this.advance(entry, claimed);
    return this.answer(message);
  }

  /** Takes the child one step further: it retries a post, or asks the log about an open promise. */
  async advance(entry: ChildEntry, claimed?: Decision): Promise<void> {
    const { decisions, effects, log } = this.sink;
    if (entry.state === 'POSTING') return effects.post(entry);
    if (!awaitsDecision(entry)) return;
    const logValue = await log.read(entry);
    if (claimed === 'COMMIT' && logValue === 'EMPTY') await this.alertAnotherLog(entry);
    await decisions.obey(entry, logValue);
  }

  /**
   * Alerts that a commit has come while the log is EMPTY. A real coordinator sends a commit only after its log holds
   * COMMIT. So it has another log, such as a copy of ours, and this sink will release while the others post. Under test
   * there is no alert, since the harness sends early commits on purpose.
   */
  private async alertAnotherLog(entry: ChildEntry): Promise<void> {
    const { losses, journal, unsettled, outside } = this.sink;
    if (!losses.commitProvesPromise || journal.unsettled.has(journal.keyOf(entry))) return;
    const message =
      "told to commit, but the log is EMPTY: give this sink the coordinator's log before the promise is due";
    const notice = alertAbout(entry, ANOTHER_LOG, message);
    unsettled.keep(notice, await sendAlert(outside, notice));
  }

  /**
   * Responds to a commit or abort for a child that has no entry. The first rule that applies counts:
   *
   * 1. The handle is forged, or it is consumed and the journal is not suspect: REJECTED.
   * 2. The log holds COMMIT, that proves a promise (`commitProvesPromise`), and the child was asked for one: the journal has lost
   *    the promise, so the child is in doubt.
   * 3. The journal is suspect and the log is unreachable: an indefinite error, since the log may hold COMMIT.
   * 4. The log has decided: the handle is consumed, so that its prepare can only come too late (AMB-06).
   * 5. Otherwise: NEVER_PREPARED.
   *
   * If a suspect journal may have lost the promise, an operator is also alerted in 3 to 5, since a reservation may be
   * left. It cannot have lost one if the provider has refused the reservation, so rule 3 has two branches.
   */
  async withoutPromise(message: RequestWithHandle): Promise<StateResponse> {
    const { journal, handles, log, losses } = this.sink;
    /** After a loss, a repeated prepare may have used up the handle of a promise. */
    const isUsedUp = journal.consumed.has(handleIdOf(message)) && !losses.areSuspected;
    if (isUsedUp || !handles.isSignedForChild(message)) return rejected(INVALID_HANDLE);
    const logValue = await log.read(message);
    const wasAskedToPromise = message.prepare !== false;
    const hasLostPromise = logValue === 'COMMIT' && losses.commitProvesPromise && wasAskedToPromise;
    if (hasLostPromise) return losses.throwInDoubt(message);
    if (losses.mayHaveLostPromiseOf(message)) {
      if (logValue === 'unreachable') return losses.throwInDoubt(message);
      await losses.alertLostChild(message);
    } else if (logValue === 'unreachable' && losses.areSuspected)
      throw retryableError('LOG_UNREACHABLE', 'the log cannot be reached', { isDefinite: false });
    return logValue === 'COMMIT' || logValue === 'ABORT' ? this.tooLate(message) : { decision: 'NEVER_PREPARED' };
  }

  /** Uses up the handle of a child that was decided before it has promised. The code is the one that its late prepare would get. */
  tooLate(message: RequestWithHandle): StateResponse {
    this.sink.journal.consume(handleIdOf(message));
    return rejected('LATE_PREPARE');
  }

  /** Reports the child's present state. */
  answer(child: Child): StateResponse {
    const entry = this.sink.journal.get(child);
    return entry === undefined ? { decision: 'NEVER_PREPARED' } : withReceipt(this.sink, entry, entry.state);
  }
}
