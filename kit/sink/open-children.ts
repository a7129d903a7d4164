/** `sink.list`: the children that the sink still works on, for an operator. It shows no act. */
import { isReserved, type Journal, type OwedRelease } from './journal.ts';

function shown(child: Omit<OwedRelease, 'retryAt'>, state: string): object {
  const { compositeId, childId, handleId, reservationId, reservationReference, attempts } = child;
  return { compositeId, childId, state, handleId, reservationId, reservationReference, attempts };
}

export function openChildren(journal: Journal): readonly object[] {
  const entries = journal.all().filter((entry) => entry.state === 'RESERVING' || isReserved(entry));
  const unfinished = entries.map((entry) => ({
    ...shown(entry, entry.state),
    ...(entry.deadline > 0 && { dueAt: entry.deadline, heldUntil: entry.deadline - entry.ttlMs + entry.holdMs }),
  }));
  return [...unfinished, ...[...journal.owed.values()].map((owed) => shown(owed, 'RELEASING'))];
}
