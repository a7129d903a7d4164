/**
 * Names and releases reservations. A release is *owed* until the provider confirms it: it stays in the journal's table `owed`, and `timers.ts` calls
 * `retryDue` for it, also after a crash (CEF-TIM-03). One that fails for too long raises the alert UNRELEASED.
 */
import { alertAbout } from './alerts.ts';
import type { CommonParts } from './common-parts.ts';
import type { Child, ChildEntry, OwedRelease } from './journal.ts';
import { KitPart } from './part.ts';

/** An alert comes no sooner than this, so that a release that is overdue at a start gets time for another attempt. */
const MIN_ALERT_DELAY_MS = 2_000;

export class Reservations extends KitPart<CommonParts> {
  /** Returns a new id for a reservation. No id is used twice, so that a release that is still owed cannot end a later reservation. */
  newId({ handleId }: Child & { readonly handleId: string }): string {
    const { counters } = this.sink.journal;
    const number = (counters.get('reservations') ?? 0) + 1;
    counters.set('reservations', number);
    return `reservation ${number}${this.sink.losses.salt()} of ${handleId}`;
  }

  /** Records the release, and makes the first attempt. Returns true if the provider has confirmed it. */
  end(entry: ChildEntry): Promise<boolean> {
    return this.release(this.owe(entry));
  }

  /** Records in the journal that the entry's reservation must be released. */
  owe({ reservationId, reservationReference, holdMs, handleId, compositeId, childId, act }: ChildEntry): OwedRelease {
    const { journal, clock } = this.sink;
    const reservation = { reservationId, reservationReference, holdMs, handleId, compositeId, childId, act };
    return journal.owe({ ...reservation, retryAt: clock.now(), attempts: 0 });
  }

  /** Makes one attempt, and plans the next one if it fails. Returns true if the provider has confirmed the release. */
  async release(owed: OwedRelease): Promise<boolean> {
    const { journal, clock, provider } = this.sink;
    const failingSince = Math.min(owed.failingSince ?? Infinity, clock.now());
    const isConfirmed = await provider.release(owed);
    if (isConfirmed) journal.settle(owed);
    else journal.owe({ ...owed, failingSince, attempts: owed.attempts + 1, retryAt: clock.nextRetry() });
    this.watch(owed);
    return isConfirmed;
  }

  /** Sets or cancels the reminder of a child. Its releases share one alert, which comes once the first of them has failed for too long. */
  watch(child: Child): void {
    const { journal, clock, outside, reminders } = this.sink;
    const name = `release of ${journal.keyOf(child)}`;
    const failing = journal.unconfirmedReleasesOf(child).find(({ failingSince }) => failingSince !== undefined);
    if (failing?.failingSince === undefined) {
      reminders.cancel(name);
      return;
    }
    const time = Math.max(
      Math.min(failing.failingSince, clock.now()) + outside.alertAfterMs,
      clock.now() + MIN_ALERT_DELAY_MS,
    );
    const message = `the provider has not confirmed the release of the child ${child.childId}`;
    reminders.set(name, time, () =>
      alertAbout(journal.unconfirmedReleasesOf(child)[0] ?? failing, 'UNRELEASED', message),
    );
  }

  async retryDue(child: Child): Promise<void> {
    const { journal, clock } = this.sink;
    for (const owed of journal.unconfirmedReleasesOf(child))
      if (clock.dueTime(owed.retryAt) <= clock.now()) await this.release(owed);
  }
}
