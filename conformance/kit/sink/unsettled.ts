/**
 * Keeps the alerts that only an operator can end, such as CANNOT_POST. Each child has at most one. It stays in the journal, and is raised again at
 * each start, until the operator calls `sink.settle`.
 */
import type { Reminders } from './alerts.ts';
import type { KitClock } from './clock.ts';
import { type Child, type ChildAlert, childKey, type KitJournal } from './journal.ts';
import { KitPart } from './part.ts';

const reminderOf = (child: Child): string => `notice of ${childKey(child)}`;

export class UnsettledAlerts extends KitPart<{
  readonly journal: KitJournal;
  readonly clock: KitClock;
  readonly reminders: Reminders;
}> {
  /** Stores an alert, and raises it soon unless `wasRaised`. It is merged into an earlier alert about the child, and so keeps that one's `key`. */
  keep(notice: ChildAlert, wasRaised: boolean): void {
    const { unsettled } = this.sink.journal;
    unsettled.set(childKey(notice), { ...unsettled.get(childKey(notice)), ...notice });
    if (!wasRaised) this.remindOf(notice);
  }

  resume(): void {
    for (const notice of this.sink.journal.unsettled.values()) this.remindOf(notice);
  }

  /** Ends the child's alert. Returns false if the child had none. */
  settle(child: Child): boolean {
    this.sink.reminders.cancel(reminderOf(child));
    return this.sink.journal.unsettled.delete(childKey(child));
  }

  /** Ends the child's alert if it has this code, because its cause has ended by itself. */
  withdraw(child: Child, reasonCode: string): void {
    if (this.sink.journal.unsettled.get(childKey(child))?.reasonCode === reasonCode) this.settle(child);
  }

  private remindOf(notice: ChildAlert): void {
    this.sink.reminders.set(reminderOf(notice), this.sink.clock.nextRetry(), () => notice);
  }
}
