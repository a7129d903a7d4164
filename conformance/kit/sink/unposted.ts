/**
 * Raises the alert UNPOSTED if the provider does not confirm a post in time, so that an operator can act before the reservation expires. `effects.ts`
 * calls `watch` at each attempt, and `forget` once the post has ended.
 */
import { alertAbout } from './alerts.ts';
import type { CommonParts } from './common-parts.ts';
import { type Child, type ChildEntry, childKey } from './journal.ts';
import { KitPart } from './part.ts';

const reminderOf = (child: Child): string => `post of ${childKey(child)}`;

export class UnconfirmedPostAlerts extends KitPart<CommonParts> {
  /** A reservation outlasts its promise by `graceMs`. The alert comes after at most a quarter of that, which leaves the rest to the operator. */
  watch(entry: ChildEntry): void {
    const { clock, outside, reminders } = this.sink;
    // A post without a reservation has 0 for both lengths and for its deadline.
    const graceMs = entry.holdMs - entry.ttlMs || outside.graceMs;
    const since = Math.min(clock.now(), entry.postingSince ?? Infinity, entry.deadline || Infinity);
    const alertDelayMs = Math.min(graceMs / 4, outside.alertAfterMs);
    // A post that begins late gets a moment for its first attempt.
    const earliest = entry.attempts > 1 ? 0 : clock.now() + Math.min(clock.retryMs, alertDelayMs);
    reminders.set(reminderOf(entry), Math.max(since + alertDelayMs, earliest), () =>
      alertAbout(entry, 'UNPOSTED', `the provider has not confirmed the post of the child ${entry.childId}`),
    );
  }

  forget(child: Child): void {
    this.sink.reminders.cancel(reminderOf(child));
  }
}
