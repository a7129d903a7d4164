/** Every reservation ends: its release is owed, on disk, until the provider has confirmed it (CEF-TIM-03). */
import type { Child, Entry, OwedRelease, Reservation } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

export class Reservations extends Part<Ports> {
  /** Each has a name of its own, so that a release that is still owed cannot end a later reservation. */
  newId({ handleId }: Omit<Reservation, 'reservationId'>): string {
    return `reservation ${++this.sink.journal.reservations} of ${handleId}`;
  }

  /** True if the provider has confirmed the release at the first attempt. */
  end(entry: Entry): Promise<boolean> {
    return this.release(this.owe(entry));
  }

  owe({ reservationId, handleId, compositeId, childId }: Entry): OwedRelease {
    const { journal, clock } = this.sink;
    return journal.owe({ reservationId, handleId, compositeId, childId, retryAt: clock.now(), attempts: 0 });
  }

  async release(owed: OwedRelease): Promise<boolean> {
    const { journal, clock, provider } = this.sink;
    const isConfirmed = await provider.release(owed);
    if (isConfirmed) journal.settle(owed);
    else journal.owe({ ...owed, attempts: owed.attempts + 1, retryAt: clock.nextRetry() });
    return isConfirmed;
  }

  async retryDue(child: Child): Promise<void> {
    const { journal, clock } = this.sink;
    for (const owed of [...journal.owed.values()])
      if (journal.keyOf(owed) === journal.keyOf(child) && owed.retryAt <= clock.now()) await this.release(owed);
  }
}
