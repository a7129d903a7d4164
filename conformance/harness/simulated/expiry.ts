/**
 * AMB-25: a provider that ends reservations by itself. It does so after the time that was declared, and then posts
 * nothing for them.
 */

import type { Provider } from './provider.ts';
import type { TraceListener } from './service.ts';

export function expireReservations(
  world: Provider,
  witness: TraceListener,
  providerExpiryMs: number | undefined,
): void {
  if (providerExpiryMs === undefined) return;
  for (const handleId of world.reservedBefore(witness.now() - providerExpiryMs)) {
    world.expire(handleId);
    const child = witness.childOf('', undefined, handleId);
    if (child !== undefined) witness.refusedForGood(child.compositeId, child.childId);
  }
}
