/**
 * Mutants that leave a reservation behind, or end the wrong one. A release is *owed* until the provider confirms it. The correct sink ends a
 * reservation by `reservations.end`:
 *
 * 1. `reservations.owe` makes a record of the release, and `journal.owe` stores it in the table `journal.owed`, by the reservation's id.
 * 2. The sink calls `world.release`.
 * 3. If the provider confirms, `journal.settle` deletes the record. If not, `journal.owe` stores it again with one more attempt, and a
 *    timer goes back to step 2.
 *
 * So a mutant forgets a release by settling or deleting its record too early.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import type { Child, ChildEntry } from '../../kit/sink/journal.ts';
import { olderThanADayTracker, type Sink, type SinkMutants, wrapOutgoingCall } from './interceptors.ts';

/** Tries a release only once if it has this cause: ABORT was read, a prepare has failed, or a crash has interrupted a prepare. */
const tryingOnce = (cause: 'decided' | 'undone' | 'recovered') => (sink: Sink) => {
  const recovered = new WeakSet<object>();
  const causeOfRelease = (entry: ChildEntry): typeof cause => {
    if (entry.state !== 'RESERVING') return 'decided';
    return recovered.has(entry) ? 'recovered' : 'undone';
  };
  wrap(sink, 'recover', (recover, entry) => {
    recovered.add(entry);
    return recover(entry);
  });
  wrap(sink.reservations, 'end', async (end, entry) => {
    const isConfirmed = await end(entry);
    if (causeOfRelease(entry) === cause) sink.journal.settle(entry);
    return isConfirmed;
  });
};

export const RESERVATIONS = {
  forgetsUnconfirmedReleases: mutant('Tries the release after ABORT only once.', tryingOnce('decided')),
  forgetsWhatItUndoes: mutant('Tries the release after a failed prepare only once.', tryingOnce('undone')),
  forgetsWhatItRecovers: mutant('Tries the release after a crash in a prepare only once.', tryingOnce('recovered')),
  givesUpReleases: mutant('Gives up a release after six attempts.', ({ journal }) =>
    wrap(journal, 'owe', (owe, release) => {
      if (owe(release).attempts === 6) journal.settle(release);
      return release;
    }),
  ),
  givesUpReleasesAfterDays: mutant('Gives up a release after a day.', (sink) => {
    // `isOld` is true once a day has passed since the first attempt for this reservation.
    const isOld = olderThanADayTracker(sink);
    wrapOutgoingCall(sink, 'world.release', async (send, params) =>
      isOld(`${params.reservationId}`) ? { accepted: true } : send(params),
    );
  }),
  owesOnlyWhatItTried: mutant('Records the release of a failed prepare only after an attempt has failed.', (sink) =>
    wrap(sink.reservations, 'owe', (owe, entry) => {
      const owed = owe(entry);
      // The record of step 1 is deleted at once, and only step 3 stores one. A crash in between loses the release.
      if (entry.state === 'RESERVING') sink.journal.settle(owed);
      return owed;
    }),
  ),
  owesOneReleasePerComposite: mutant('Remembers one owed release for each composite.', ({ journal }) =>
    wrap(journal, 'owe', (owe, release) => {
      for (const [id, { compositeId }] of journal.owed)
        if (compositeId === release.compositeId) journal.owed.delete(id);
      return owe(release);
    }),
  ),
  forgetsWhatItIsReserving: mutant('Forgets a reservation under way when an abort message overtakes it.', (sink) =>
    wrap(sink, 'handle', (handle, method, params) => {
      const [{ journal }, child] = [sink, params as Child];
      if (method === 'sink.abort' && journal.get(child)?.state === 'RESERVING')
        journal.entries.delete(journal.keyOf(child));
      return handle(method, params);
    }),
  ),
  countsReservationsAnew: mutant('Names reservations by a counter that starts again after a crash.', (sink) => {
    let made = 0;
    wrap(sink.reservations, 'newId', () => {
      const id = `reservation ${++made}`;
      // The new reservation overwrites an owed release of the same id. Keeping it would be the bug of the next mutant.
      sink.journal.owed.delete(id);
      return id;
    });
  }),
  releasesWhatIsReservedAnew: mutant('Reserves again under a name whose release it still owes.', ({ reservations }) =>
    wrap(reservations, 'newId', (_, { handleId }) => `reservation of ${handleId}`),
  ),
  forgetsReleasesOfOldHandles: mutant('Forgets an owed release when the child gets a new handle.', (sink) =>
    wrap(sink.reservations, 'newId', (newId, child) => {
      const { journal } = sink;
      for (const [id, owed] of journal.owed)
        if (journal.keyOf(owed) === journal.keyOf(child) && owed.handleId !== child.handleId) journal.owed.delete(id);
      return newId(child);
    }),
  ),
} satisfies SinkMutants;
