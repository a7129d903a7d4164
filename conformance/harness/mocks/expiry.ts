/**
 * Computes when a mocked provider lets a hold or a payment page expire. That matters only on the virtual clock, where days can pass. A resource's `created` and
 * `pageExpiresAt` are in seconds since 1970, and `lifetimeOf` gives ms.
 */
import { lifetimeOf } from '../effects-file/lifetimes.ts';
import type { Service } from '../effects-file/spec.ts';
import type { Resource } from './resource.ts';

/** Returns when the hold or the page expires, in ms since 1970. Of Stripe's pages only a Checkout session ends, and a PaymentIntent can be paid for ever. */
export function expiryTimeOf(
  service: Service,
  { state, substate, created, call, pageExpiresAt: pageEnd = Infinity }: Resource,
): number {
  if (service.upstream !== undefined) return Infinity;
  if (state === 'held' && substate === undefined) return 1000 * created + lifetimeOf(service, 'hold');
  if (substate !== 'customer' || (service.preset === 'stripe' && !call.route.path.includes('/sessions')))
    return Infinity;
  return 1000 * pageEnd;
}

/** Returns when the payment page closes, in seconds since 1970. With a preset, the request may ask for that time. */
export function pageExpiryOf(service: Service, { created, fields }: Resource): number {
  const asked = service.preset && (Number(fields.expires_at) || Date.parse(String(fields.expiresAt)) / 1000);
  return asked || created + lifetimeOf(service, 'page') / 1000;
}
