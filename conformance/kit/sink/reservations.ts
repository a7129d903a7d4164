/** Every reservation ends: its release is owed, on disk, until the provider has confirmed it (CEF-TIM-03). */
import { alertAbout } from './alerts.ts';
import type { Child, Entry, OwedRelease } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

/** After a start, a release that is overdue gets so long for another attempt. */
const RESPITE_MS = 2_000;

export class Reservations extends Part<Ports> {
  /** Each has a name of its own, so that a release that is still owed cannot end a later reservation. */
  newId({ handleId }: Child & { readonly handleId: string }): string {
    const { counters } = this.sink.journal;
    const number = (counters.get('reservations') ?? 0) + 1;
    counters.set('reservations', number);
    return `reservation ${number}${this.sink.losses.salt()} of ${handleId}`;
  }

  /** True if the provider has confirmed the release at the first attempt. */
  end(entry: Entry): Promise<boolean> {
    return this.release(this.owe(entry));
  }

  owe({ reservationId, reservationReference, holdMs, handleId, compositeId, childId, act }: Entry): OwedRelease {
    const { journal, clock } = this.sink;
    const reservation = { reservationId, reservationReference, holdMs, handleId, compositeId, childId, act };
    return journal.owe({ ...reservation, retryAt: clock.now(), attempts: 0 });
  }

  async release(owed: OwedRelease): Promise<boolean> {
    const { journal, clock, provider } = this.sink;
    const failingSince = Math.min(owed.failingSince ?? Infinity, clock.now());
    const isConfirmed = await provider.release(owed);
    if (isConfirmed) journal.settle(owed);
    else journal.owe({ ...owed, failingSince, attempts: owed.attempts + 1, retryAt: clock.nextRetry() });
    this.watch(owed);
    return isConfirmed;
  }

  /** The releases of one child share one alert, which comes once the first of them has failed for too long. */
  watch(child: Child): void {
    const { journal, clock, outside, reminders } = this.sink;
    const name = `release of ${journal.keyOf(child)}`;
    const failing = journal.owedBy(child).find(({ failingSince }) => failingSince !== undefined);
    if (failing?.failingSince === undefined) {
      reminders.cancel(name);
      return;
    }
    const time = Math.max(Math.min(failing.failingSince, clock.now()) + outside.alertAfterMs, clock.now() + RESPITE_MS);
    const message = `the provider has not confirmed the release of the child ${child.childId}`;
    reminders.set(name, time, () => alertAbout(journal.owedBy(child)[0] ?? failing, 'UNRELEASED', message));
  }

  async retryDue(child: Child): Promise<void> {
    const { journal, clock } = this.sink;
    for (const owed of journal.owedBy(child)) if (clock.dueTime(owed.retryAt) <= clock.now()) await this.release(owed);
  }
}
