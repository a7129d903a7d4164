/** Tells an operator of a post that stays open. */
import { alertAbout } from './alerts.ts';
import { type Child, childKey, type Entry } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

const reminderOf = (child: Child): string => `post of ${childKey(child)}`;

export class Unposted extends Part<Ports> {
  /** A hold outlasts its promise by the grace, of which three quarters are left to the operator. */
  watch(entry: Entry): void {
    const { clock, outside, reminders } = this.sink;
    const graceMs = entry.holdMs - entry.ttlMs || outside.graceMs;
    const since = Math.min(clock.now(), entry.postingSince ?? Infinity, entry.deadline || Infinity);
    const patience = Math.min(graceMs / 4, outside.alertAfterMs);
    /** A post that begins late gets a moment for its first attempt. */
    const earliest = entry.attempts > 1 ? 0 : clock.now() + Math.min(clock.retryMs, patience);
    reminders.set(reminderOf(entry), Math.max(since + patience, earliest), () =>
      alertAbout(entry, 'UNPOSTED', `the provider has not confirmed the post of the child ${entry.childId}`),
    );
  }

  forget(child: Child): void {
    this.sink.reminders.cancel(reminderOf(child));
  }
}
