/** `sink.list`: the children that are not finished, or that wait for an operator. It shows no act. */
import { isReserved, type Journal, type OwedRelease } from './journal.ts';
import { keyOfChild } from './provider-key.ts';

function shown(child: Omit<OwedRelease, 'retryAt'>, state: string): object {
  const { compositeId, childId, handleId, reservationId, reservationReference, attempts } = child;
  return {
    compositeId,
    childId,
    state,
    key: keyOfChild(child),
    handleId,
    reservationId,
    reservationReference,
    attempts,
  };
}

export function openChildren(journal: Journal): readonly object[] {
  const entries = journal.all().filter((entry) => entry.state === 'RESERVING' || isReserved(entry));
  const unfinished = entries.map((entry) => ({
    ...shown(entry, entry.state),
    ...(entry.deadline > 0 && { dueAt: entry.deadline, heldUntil: entry.deadline - entry.ttlMs + entry.holdMs }),
  }));
  const releasing = [...journal.owed.values()].map((owed) => shown(owed, 'RELEASING'));
  const unsettled = [...journal.unsettled.values()].map(({ reasonCode, ...notice }) => ({
    ...notice,
    state: reasonCode,
  }));
  return [...unfinished, ...releasing, ...unsettled];
}
