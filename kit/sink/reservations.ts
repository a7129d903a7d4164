/** Every reservation ends: its release is owed, on disk, until the provider has confirmed it (CEF-TIM-03). */
import { raise } from './alerts.ts';
import type { Child, Entry, OwedRelease } from './journal.ts';
import { Part } from './part.ts';
import type { Ports } from './ports.ts';

const PATIENCE_MS = 60_000;

export class Reservations extends Part<Ports> {
  /** The children of which an operator is told. Each prepare in an outage leaves a release, and they share one alert. */
  private readonly told = new Set<string>();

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
    if (journal.owedBy(owed).length === 0) this.told.delete(journal.keyOf(owed));
    if (!isConfirmed && clock.source !== undefined && clock.now() >= failingSince + PATIENCE_MS) void this.tellOf(owed);
    return isConfirmed;
  }

  /** The child's turn does not wait for this, since a pager may hang. */
  private async tellOf(child: Child): Promise<void> {
    const { journal, outside } = this.sink;
    const [key, { compositeId, childId }] = [journal.keyOf(child), child];
    if (this.told.has(key)) return;
    this.told.add(key);
    const message = `the provider has not confirmed the release of the child ${childId}`;
    if (!(await raise(outside, { compositeId, reasonCode: 'UNRELEASED', message }))) this.told.delete(key);
  }

  async retryDue(child: Child): Promise<void> {
    const { journal, clock } = this.sink;
    for (const owed of journal.owedBy(child)) if (clock.dueTime(owed.retryAt) <= clock.now()) await this.release(owed);
  }
}
