/** Every reservation ends: its release is owed, on disk, until the provider has confirmed it (CEF-TIM-03). */
import { raise } from './alerts.ts';
import type { Child, Entry, OwedRelease } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

const PATIENCE_MS = 60_000;

export class Reservations extends Part<Ports> {
  /** By reservation: when an operator is told that its release keeps failing. There is one alert in a life. */
  private readonly alertAt = new Map<string, number>();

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
    const isConfirmed = await provider.release(owed);
    if (isConfirmed) journal.settle(owed);
    else journal.owe({ ...owed, attempts: owed.attempts + 1, retryAt: clock.nextRetry() });
    if (isConfirmed) this.alertAt.delete(owed.reservationId);
    else if (clock.source !== undefined) await this.alertIfOverdue(owed);
    return isConfirmed;
  }

  private async alertIfOverdue({ reservationId, compositeId, childId, attempts }: OwedRelease): Promise<void> {
    const { clock, outside } = this.sink;
    /** The attempts of earlier lives count, so that restarts do not put the alert off. */
    const at = this.alertAt.get(reservationId) ?? clock.now() + PATIENCE_MS - attempts * clock.retryMs;
    const message = `the provider has not confirmed the release of the child ${childId}`;
    const isTold = at <= clock.now() && (await raise(outside, { compositeId, reasonCode: 'UNRELEASED', message }));
    this.alertAt.set(reservationId, isTold ? Infinity : at);
  }

  async retryDue(child: Child): Promise<void> {
    const { journal, clock } = this.sink;
    for (const owed of journal.owedBy(child)) if (clock.dueTime(owed.retryAt) <= clock.now()) await this.release(owed);
  }
}
