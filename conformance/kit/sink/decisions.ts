/**
 * Carries out what the log has decided for a child that has promised. `timers.ts` calls `timerFires`, and `messages.ts` calls `obey` after its own
 * read. Only the log ends a promise: a timeout is a reason to ask the log, and never to release (CEF-TIM-01 to CEF-TIM-07).
 */
import { alertAbout, sendAlert } from './alerts.ts';
import type { CommonParts } from './common-parts.ts';
import type { EffectPoster } from './effects.ts';
import type { ChildEntry } from './journal.ts';
import type { LogValue } from './log-client.ts';
import { KitPart } from './part.ts';
import type { RecentDecisions } from './recent-decisions.ts';
import type { Reservations } from './reservations.ts';

/** The code of the alert about a commit that has come while the log was EMPTY. */
export const ANOTHER_LOG = 'ANOTHER_LOG';

export class Decisions extends KitPart<
  CommonParts & {
    readonly effects: EffectPoster;
    readonly reservations: Reservations;
    readonly recent: RecentDecisions;
  }
> {
  /** Handles the reservation timer, or the retry of a child in HOLD (CEF-HLD-06). */
  async timerFires(entry: ChildEntry): Promise<void> {
    const logValue = await this.sink.log.read(entry);
    await (logValue === 'EMPTY' ? this.proposeAbort(entry) : this.obey(entry, logValue));
  }

  /** Tries to write ABORT, and obeys whatever the log holds afterwards. */
  async proposeAbort(entry: ChildEntry): Promise<void> {
    await this.obey(entry, await this.sink.log.writeAbort(entry));
  }

  /** Posts on COMMIT, releases on ABORT, and enters HOLD if the log is unreachable. EMPTY changes nothing. */
  async obey(entry: ChildEntry, logValue: LogValue): Promise<void> {
    // `recent` keeps the latest decisions, to notice at the next start if the log has lost one.
    if (logValue === 'COMMIT' || logValue === 'ABORT') this.sink.recent.note(entry, logValue);
    if (logValue === 'COMMIT') this.sink.unsettled.withdraw(entry, ANOTHER_LOG);
    if (logValue === 'COMMIT') await this.sink.effects.post(entry);
    else if (logValue === 'ABORT') await this.release(entry);
    else if (logValue === 'unreachable') await this.hold(entry);
  }

  /**
   * Enters HOLD, and alerts once with its code EF-048. Without the log the sink neither posts nor releases, however long that takes (CEF-HLD-02,
   * CEF-HLD-03).
   */
  async hold(entry: ChildEntry): Promise<void> {
    const { outside, journal, clock } = this.sink;
    const alerted =
      entry.alerted || (await sendAlert(outside, alertAbout(entry, 'EF-048', 'the log cannot be reached')));
    journal.put({ ...entry, state: 'HOLD', retryAt: clock.nextRetry(), alerted });
  }

  /** RELEASED and the pending release must be one write, so nothing is awaited between them. A crash between two writes would leak the reservation. */
  async release(entry: ChildEntry): Promise<void> {
    const { journal, reservations } = this.sink;
    journal.consume(entry.handleId);
    await reservations.end(journal.put({ ...entry, state: 'RELEASED', retryAt: null }));
  }
}
