/** What only an operator can end. It stays in the journal, and is raised at each start, until `sink.settle`. */
import type { Reminders } from './alerts.ts';
import type { Clock } from './clock.ts';
import { type Child, childKey, type Journal, type Notice } from './journal.ts';
import { Part } from './part.ts';

const reminderOf = (child: Child): string => `notice of ${childKey(child)}`;

export class Unsettled extends Part<{
  readonly journal: Journal;
  readonly clock: Clock;
  readonly reminders: Reminders;
}> {
  /** `isTold`: its alert has just been raised. A later notice about a child keeps the key of an earlier one. */
  keep(notice: Notice, isTold: boolean): void {
    const { unsettled } = this.sink.journal;
    unsettled.set(childKey(notice), { ...unsettled.get(childKey(notice)), ...notice });
    if (!isTold) this.remindOf(notice);
  }

  resume(): void {
    for (const notice of this.sink.journal.unsettled.values()) this.remindOf(notice);
  }

  /** False if nothing about this child was left to an operator. */
  settle(child: Child): boolean {
    this.sink.reminders.cancel(reminderOf(child));
    return this.sink.journal.unsettled.delete(childKey(child));
  }

  /** The cause of such a notice has ended by itself. */
  withdraw(child: Child, reasonCode: string): void {
    if (this.sink.journal.unsettled.get(childKey(child))?.reasonCode === reasonCode) this.settle(child);
  }

  private remindOf(notice: Notice): void {
    this.sink.reminders.set(reminderOf(notice), this.sink.clock.nextRetry(), () => notice);
  }
}
