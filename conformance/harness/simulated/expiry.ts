/**
 * Simulates a provider that ends reservations by itself (the ambiguity AMB-25). Each reservation that is at least `providerExpiryMs` old ends, and the provider
 * refuses its post from then on. The listener records that refusal in the trace. `childOf('', undefined, handleId)` finds a child by its handle alone.
 */

import type { Provider } from './provider.ts';
import type { TraceListener } from './service.ts';

export function expireReservations(
  simulatedProvider: Provider,
  listener: TraceListener,
  providerExpiryMs: number | undefined,
): void {
  if (providerExpiryMs === undefined) return;
  for (const handleId of simulatedProvider.reservedBefore(listener.now() - providerExpiryMs)) {
    simulatedProvider.expire(handleId);
    const child = listener.childOf('', undefined, handleId);
    if (child !== undefined) listener.refusedPermanently(child.compositeId, child.childId);
  }
}
