/** Only the log ends a promise. A timeout is a reason to ask it, never to release (CEF-TIM-01 to CEF-TIM-07). */
import { alertAbout, raise } from './alerts.ts';
import type { Effects } from './effects.ts';
import type { Entry } from './journal.ts';
import type { LogValue } from './log-client.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';
import type { RecentDecisions } from './recent-decisions.ts';
import type { Reservations } from './reservations.ts';

/** The code of the alert about a commit that the log knows nothing of. */
export const ANOTHER_LOG = 'ANOTHER_LOG';

export class Decisions extends Part<
  Ports & { readonly effects: Effects; readonly reservations: Reservations; readonly recent: RecentDecisions }
> {
  /** The reservation timer, or the retry of a child in HOLD (CEF-HLD-06). */
  async timerFires(entry: Entry): Promise<void> {
    const logValue = await this.sink.log.read(entry);
    await (logValue === 'EMPTY' ? this.proposeAbort(entry) : this.obey(entry, logValue));
  }

  async proposeAbort(entry: Entry): Promise<void> {
    await this.obey(entry, await this.sink.log.writeAbort(entry));
  }

  async obey(entry: Entry, logValue: LogValue): Promise<void> {
    if (logValue === 'COMMIT' || logValue === 'ABORT') this.sink.recent.note(entry, logValue);
    if (logValue === 'COMMIT') this.sink.unsettled.withdraw(entry, ANOTHER_LOG);
    if (logValue === 'COMMIT') await this.sink.effects.post(entry);
    else if (logValue === 'ABORT') await this.release(entry);
    else if (logValue === 'unreachable') await this.hold(entry);
  }

  /** Without the log the sink neither posts nor releases, however long that takes (CEF-HLD-02, CEF-HLD-03). */
  async hold(entry: Entry): Promise<void> {
    const { outside, journal, clock } = this.sink;
    const alerted = entry.alerted || (await raise(outside, alertAbout(entry, 'EF-048', 'the log cannot be reached')));
    journal.put({ ...entry, state: 'HOLD', retryAt: clock.nextRetry(), alerted });
  }

  /** RELEASED and the owed release are one write: a crash between two would leave the reservation for ever. */
  async release(entry: Entry): Promise<void> {
    const { journal, reservations } = this.sink;
    journal.consume(entry.handleId);
    await reservations.end(journal.put({ ...entry, state: 'RELEASED', retryAt: null }));
  }
}
