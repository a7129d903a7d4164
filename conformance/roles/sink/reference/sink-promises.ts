/**
 * What a built-in sink writes down of a child before it reserves anything, and when the reservation timer of the
 * promise fires.
 */
import type { Habits } from '../mutants/habits.ts';
import type { Entry } from './sink-journal.ts';
import type { Presented } from './sink-verification.ts';

/**
 * For sinks with such a habit: of every promise; of two clocks that count in whole seconds; and the longest promise.
 */
const [ONE_TTL_MS, A_SECOND_MS, A_MONTH_MS] = [10_000, 1_000, 30 * 24 * 3_600_000];

export function entryFor(
  { compositeId, compositeDigest, childId, handle, ttlMs }: Presented & { readonly ttlMs: number },
  { act, reservationId, now }: { readonly act: object; readonly reservationId: string; readonly now: number },
  habits: Habits,
): Entry {
  const { handleId, actDigest } = Object(handle) as Readonly<Record<string, unknown>>;
  return {
    compositeId,
    compositeDigest,
    childId,
    handleId: String(handleId),
    act,
    actDigest: String(actDigest),
    reservationId,
    state: 'RESERVING',
    deadline: deadlineOf(now, ttlMs, habits),
    ttlMs,
    retryAt: null,
    heldSince: null,
    alerted: false,
    attempts: 0,
    effectId: null,
  };
}

function deadlineOf(now: number, ttlMs: number, habits: Habits): number {
  if (habits.hasOneTtl) return now + ONE_TTL_MS;
  if (habits.countsTtlsIn32Bits) return now + (ttlMs >>> 0);
  if (habits.capsLongTtls) return now + Math.min(ttlMs, A_MONTH_MS);
  return habits.firesEarly ? Math.floor((now + ttlMs) / A_SECOND_MS) * A_SECOND_MS : now + ttlMs;
}
