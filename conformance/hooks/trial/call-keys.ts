/** Chooses the keys that a call of a hook carries. They must be the same keys that the real kit (`../../kit/sink/`) would send. */
import type { HookCall, HookName } from '../../kit/sink/hooks.ts';

/**
 * Returns the arguments for a call of this hook, as the kit would give them. All calls of an order share its `reservationId`, which is the
 * order's key. But a provider would take a post under the key of the hold for a repeat, so each operation has an `idempotencyKey` of its own:
 *
 * | Call | `idempotencyKey` |
 * | --- | --- |
 * | `reserve` | the order's key |
 * | `post`, and the `lookUp` that asks about that post | the id of the order's handle |
 * | `release` | "release" and the order's key |
 * | any call of a reversal, or of hooks that cannot reserve | the order's key. There is no hold, so `reservationId` is empty |
 *
 * If the real kit has made the call, the call has its key already, and stays as it is.
 */
export function withKeysOfKit(hook: HookName, call: HookCall, canReserve: boolean): HookCall {
  const { idempotencyKey, reservationId: key, handleId } = call;
  if (idempotencyKey !== '') return call;
  if (!canReserve || call.parent !== undefined) return { ...call, idempotencyKey: key, reservationId: '' };
  if (hook === 'reserve') return { ...call, idempotencyKey: key, reservationReference: '' };
  return { ...call, idempotencyKey: hook === 'release' ? `release ${key}` : handleId };
}
