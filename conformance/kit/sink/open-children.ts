/**
 * Builds the response to `sink.list`, for an operator: the children that are not finished, whose release is unconfirmed (RELEASING), or that have an
 * unsettled alert. The list shows no act.
 */
import { isReserved, type KitJournal, type OwedRelease } from './journal.ts';
import { providerKeyOfChild } from './provider-key.ts';

function listItemOf(child: Omit<OwedRelease, 'retryAt'>, state: string): object {
  const { compositeId, childId, handleId, reservationId, reservationReference, attempts } = child;
  return {
    compositeId,
    childId,
    state,
    key: providerKeyOfChild(child),
    handleId,
    reservationId,
    reservationReference,
    attempts,
  };
}

export function openChildren(journal: KitJournal): readonly object[] {
  const entries = journal.all().filter((entry) => entry.state === 'RESERVING' || isReserved(entry));
  const unfinished = entries.map((entry) => ({
    ...listItemOf(entry, entry.state),
    // `dueAt` is when the promise's timer fires. `heldUntil` is the time of the promise plus the length of its reservation.
    ...(entry.deadline > 0 && { dueAt: entry.deadline, heldUntil: entry.deadline - entry.ttlMs + entry.holdMs }),
  }));
  const releasing = [...journal.owed.values()].map((owed) => listItemOf(owed, 'RELEASING'));
  const unsettled = [...journal.unsettled.values()].map(({ reasonCode, ...notice }) => ({
    ...notice,
    state: reasonCode,
  }));
  return [...unfinished, ...releasing, ...unsettled];
}
