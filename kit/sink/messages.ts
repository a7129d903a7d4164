/** `sink.commit` and `sink.abort`. Either may be wrong, so the sink treats both as a reason to read the log. */
import { type Answer, rejected, withReceipt } from './answers.ts';
import type { Decisions } from './decisions.ts';
import type { Effects } from './effects.ts';
import { handleIdOf, type Presented } from './handles.ts';
import { type Child, type Entry, isOpen } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

export class Messages extends Part<Ports & { readonly decisions: Decisions; readonly effects: Effects }> {
  async receive(message: Presented): Promise<Answer> {
    const entry = this.sink.journal.get(message);
    if (entry === undefined) return this.withoutPromise(message);
    if (entry.handleId !== handleIdOf(message)) return rejected('EF-040');
    await this.advance(entry);
    return this.answer(message);
  }

  async advance(entry: Entry): Promise<void> {
    const { decisions, effects, log } = this.sink;
    if (isOpen(entry)) await decisions.obey(entry, await log.read(entry));
    else if (entry.state === 'POSTING') await effects.post(entry);
  }

  /** A genuine handle that never prepared is consumed once the log has decided (AMB-06); a forged one is not. */
  async withoutPromise(message: Presented): Promise<Answer> {
    const { journal, handles, log, losses } = this.sink;
    /** After a loss, a repeated prepare may have used up the handle of a promise. */
    const isUsedUp = journal.consumed.has(handleIdOf(message)) && !losses.areSuspected;
    if (isUsedUp || !handles.isGenuine(message)) return rejected('EF-040');
    const heard = await log.read(message);
    if (heard === 'COMMIT' && losses.commitProvesPromise && message.prepare !== false) return losses.doubt(message);
    if (heard === 'unreachable' && losses.areSuspected) return losses.doubt(message);
    if (losses.areSuspected) await losses.tellOf(message);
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
