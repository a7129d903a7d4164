/** Computes the `key` by which the hooks, and so their provider, know a child. Providers store this key, so its form must never change. */
import { hash } from 'node:crypto';
import type { HookCall } from './hooks.ts';

/** Returns one name for all calls about a reservation and its effect. It has 32 hex digits, and so fits into any path, header or column. */
export function providerKeyOf({
  reservationId,
  idempotencyKey,
}: Pick<HookCall, 'reservationId' | 'idempotencyKey'>): string {
  const id = reservationId || idempotencyKey;
  return /^[0-9a-f]{32}$/.test(id) ? id : hash('sha256', id).slice(0, 32);
}

/** The same for a child. Without a reservation, the key follows from the id of the handle, which is the idempotency key of the post. */
export const providerKeyOfChild = ({ reservationId, handleId }: Pick<HookCall, 'reservationId' | 'handleId'>): string =>
  providerKeyOf({ reservationId, idempotencyKey: handleId });
