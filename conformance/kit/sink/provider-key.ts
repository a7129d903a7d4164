/** The `key` by which hooks over HTTP and stdio, and so their provider, know a child. */
import { hash } from 'node:crypto';
import type { HookCall } from './hooks.ts';

/** One name for all calls about a reservation and its effect, which fits into any path, header or column. */
export function keyOf({ reservationId, idempotencyKey }: Pick<HookCall, 'reservationId' | 'idempotencyKey'>): string {
  const id = reservationId || idempotencyKey;
  return /^[0-9a-f]{32}$/.test(id) ? id : hash('sha256', id).slice(0, 32);
}

/** The key of a post is the id of its handle. */
export const keyOfChild = ({ reservationId, handleId }: Pick<HookCall, 'reservationId' | 'handleId'>): string =>
  keyOf({ reservationId, idempotencyKey: handleId });
