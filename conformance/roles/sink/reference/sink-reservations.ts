/**
 * What a built-in sink reserves at the provider, and how each reservation ends: owed, on disk, until the provider has
 * confirmed it.
 */

import { isDefinite } from '../../../contract/errors.ts';
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import type { Habits } from '../mutants/habits.ts';
import type { Entry, Journal, OwedRelease } from './sink-journal.ts';

/** At most the smallest TTL that it takes. */
export const retryMsOf = ({ promisesBriefly }: Habits): number => (promisesBriefly ? 50 : 1000);
/** Of a release, for a sink that has such a habit. */
const MOST_ATTEMPTS = 6;

/** `decided`: ABORT was read. `undone`: nothing was promised. `recovered`: nothing was promised before it died. */
type Reason = 'decided' | 'undone' | 'recovered';

export class Reservations {
  private readonly host: TargetHost;
  private readonly habits: Habits;
  private readonly journal: Journal;
  private readonly now: () => number;
  /** In this life, for a sink that counts so. */
  private made = 0;

  constructor(host: TargetHost, habits: Habits, journal: Journal, now: () => number) {
    this.host = host;
    this.habits = habits;
    this.journal = journal;
    this.now = now;
  }

  /** A name for the next one of a child: what is still owed for an earlier one must not end it. */
  nameFor({ compositeId, childId, handleId }: Pick<Entry, 'compositeId' | 'childId' | 'handleId'>): string {
    const { habits, journal } = this;
    const name = habits.namesReservationsByChild
      ? `${compositeId} ${childId}`
      : habits.releasesWhatIsReservedAnew
        ? `reservation of ${handleId}`
        : habits.countsReservationsAnew
          ? `reservation ${++this.made}`
          : `reservation ${++journal.reservations} of ${handleId}`;
    /** Under one name there is one reservation: it is wanted again. */
    if (!habits.releasesWhatIsReservedAnew) journal.owed.delete(name);
    if (habits.forgetsReleasesOfOldHandles)
      for (const owed of [...journal.owed.values()])
        if (owed.childId === childId && owed.compositeId === compositeId && owed.handleId !== handleId)
          journal.owed.delete(owed.reservationId);
    return name;
  }

  async reserve(
    reservationId: string,
    handleId: string,
    { compositeId, childId }: { readonly compositeId: string; readonly childId: string },
  ): Promise<'accepted' | 'refused' | 'not now' | 'unknown'> {
    if (this.habits.keepsItsOwnLedger) return 'accepted';
    try {
      const { accepted, final } = (await this.host.call('world.reserve', {
        reservationId,
        handleId,
        compositeId,
        childId,
        idempotencyKey: reservationId,
      })) as Outcome;
      return accepted ? 'accepted' : final === true ? 'refused' : 'not now';
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const { takesRefusedReservesForLost, takesLostReservesForRefused } = this.habits;
      const isCertain = isDefinite(error.error) && !takesRefusedReservesForLost;
      return isCertain || takesLostReservesForRefused ? 'not now' : 'unknown';
    }
  }

  /** Whether the provider has confirmed it; where it has not, it is tried again when its time comes. */
  async end({ reservationId, handleId, compositeId, childId }: Entry, reason: Reason): Promise<boolean> {
    const owed = { reservationId, handleId, compositeId, childId, retryAt: this.now(), attempts: 0 };
    const { habits, journal } = this;
    if (habits.owesOnlyWhatItTried && reason !== 'decided') journal.save();
    else this.owe(owed);
    if (habits.releasesAfterItAnswers) {
      setTimeout(() => void this.retry(journal.nameOf(owed)));
      return false;
    }
    const isConfirmed = await this.release(owed);
    const isForgotten =
      (reason === 'decided' && habits.forgetsUnconfirmedReleases) ||
      (reason === 'undone' && habits.forgetsWhatItUndoes) ||
      (reason === 'recovered' && habits.forgetsWhatItRecovers);
    if (isForgotten && journal.owed.delete(reservationId)) journal.save();
    return isConfirmed;
  }

  /** Of this child, what is due by now. */
  async retry(child: string): Promise<void> {
    for (const owed of [...this.journal.owed.values()])
      if (this.journal.nameOf(owed) === child && owed.retryAt <= this.now()) await this.release(owed);
  }

  private owe(owed: OwedRelease): void {
    if (this.habits.owesOneReleasePerComposite)
      for (const { compositeId, reservationId } of [...this.journal.owed.values()])
        if (compositeId === owed.compositeId) this.journal.owed.delete(reservationId);
    this.journal.owed.set(owed.reservationId, owed);
    this.journal.save();
  }

  private async release(owed: OwedRelease): Promise<boolean> {
    const { journal, habits } = this;
    const { reservationId, handleId, attempts } = owed;
    const isConfirmed = await this.tryRelease(reservationId, handleId);
    if (isConfirmed || (habits.givesUpReleases && attempts + 1 === MOST_ATTEMPTS)) {
      journal.owed.delete(reservationId);
      journal.save();
    } else this.owe({ ...owed, attempts: attempts + 1, retryAt: this.now() + retryMsOf(this.habits) });
    return isConfirmed;
  }

  private async tryRelease(reservationId: string, handleId: string): Promise<boolean> {
    if (this.habits.keepsItsOwnLedger) return true;
    try {
      const { accepted } = (await this.host.call('world.release', {
        reservationId,
        handleId,
        idempotencyKey: `release ${reservationId}`,
      })) as Outcome;
      return accepted;
    } catch (error) {
      if (error instanceof Refusal) return false;
      throw error;
    }
  }
}

interface Outcome {
  readonly accepted: boolean;
  readonly final?: boolean;
}
