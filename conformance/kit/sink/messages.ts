/** `sink.commit` and `sink.abort`. Either may be wrong, so the sink treats both as a reason to read the log. */
import type { Decision } from '../../../model/names.ts';
import { alertAbout, raise } from './alerts.ts';
import { type Answer, notNow, rejected, withReceipt } from './answers.ts';
import { ANOTHER_LOG, type Decisions } from './decisions.ts';
import type { Effects } from './effects.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, type Entry, isOpen } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

export class Messages extends Part<Ports & { readonly decisions: Decisions; readonly effects: Effects }> {
  /** `says` is the decision that the message claims. */
  async receive(message: Presented, says?: Decision): Promise<Answer> {
    const entry = this.sink.journal.get(message);
    if (entry === undefined) return this.withoutPromise(message);
    if (entry.handleId !== handleIdOf(message)) return rejected('EF-040');
    await this.advance(entry, says);
    return this.answer(message);
  }

  async advance(entry: Entry, says?: Decision): Promise<void> {
    const { decisions, effects, log } = this.sink;
    if (entry.state === 'POSTING') return effects.post(entry);
    if (!isOpen(entry)) return;
    const heard = await log.read(entry);
    if (says === 'COMMIT' && heard === 'EMPTY') await this.tellOfAnotherLog(entry);
    await decisions.obey(entry, heard);
  }

  /**
   * A real coordinator sends a commit only after its log holds COMMIT. So it has another log, such as a copy of ours, and
   * this sink will release while the others post. The harness also sends a commit too early on purpose.
   */
  private async tellOfAnotherLog(entry: Entry): Promise<void> {
    const { losses, journal, unsettled, outside } = this.sink;
    if (!losses.commitProvesPromise || journal.unsettled.has(journal.keyOf(entry))) return;
    const message =
      "told to commit, but the log is EMPTY: give this sink the coordinator's log before the promise is due";
    const notice = alertAbout(entry, ANOTHER_LOG, message);
    unsettled.keep(notice, await raise(outside, notice));
  }

  /** A genuine handle that never prepared is consumed once the log has decided (AMB-06); a forged one is not. */
  async withoutPromise(message: Presented): Promise<Answer> {
    const { journal, handles, log, losses } = this.sink;
    /** After a loss, a repeated prepare may have used up the handle of a promise. */
    const isUsedUp = journal.consumed.has(handleIdOf(message)) && !losses.areSuspected;
    if (isUsedUp || !handles.isGenuine(message)) return rejected('EF-040');
    const heard = await log.read(message);
    if (heard === 'COMMIT' && losses.commitProvesPromise && message.prepare !== false) return losses.doubt(message);
    if (losses.mayHaveLostPromiseOf(message)) {
      if (heard === 'unreachable') return losses.doubt(message);
      await losses.tellOf(message);
    } else if (heard === 'unreachable' && losses.areSuspected)
      throw notNow('LOG_UNREACHABLE', 'the log cannot be reached', false);
    return heard === 'COMMIT' || heard === 'ABORT' ? this.tooLate(message) : { decision: 'NEVER_PREPARED' };
  }

  tooLate(message: Presented): Answer {
    this.sink.journal.consume(handleIdOf(message));
    return rejected('LATE_PREPARE');
  }

  answer(child: Child): Answer {
    const entry = this.sink.journal.get(child);
    return entry === undefined ? { decision: 'NEVER_PREPARED' } : withReceipt(this.sink, entry, entry.state);
  }
}
