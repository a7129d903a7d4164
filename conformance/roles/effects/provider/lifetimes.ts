/** How long a provider keeps a key, a hold and a payment page, under a clock. In ms. */
import { HOUR, msOf } from '../clock/lengths.ts';
import type { PresetName } from '../file/schema.ts';
import type { Service, Spec } from '../file/spec.ts';
import type { Thing } from './ledger.ts';

type Lifetimes = NonNullable<Service['expires']>;

const USUAL: Readonly<Record<PresetName, Lifetimes>> = {
  stripe: { key: '24h', hold: '7d', page: '24h' },
  paypal: { key: '6h', hold: '29d' },
  adyen: { key: '7d', hold: '28d', page: '1h' },
  a2a: {},
};

function lifetimeOf({ preset, expires }: Service, what: keyof Lifetimes): number {
  const length = expires?.[what] ?? (preset && USUAL[preset][what]);
  return length === undefined ? Infinity : msOf(length);
}

/** PayPal's Payments API, which has the captures of authorizations and the refunds, keeps keys longer than its Orders API. */
export const keyLifetimeAt = (service: Service, path: string): number =>
  service.preset === 'paypal' && path.startsWith('/v2/payments/')
    ? msOf(service.expires?.key ?? '45d')
    : lifetimeOf(service, 'key');

/** For so long a client may repeat a request. The program's own keys are taken to last a day. */
export const patienceOf = ({ services }: Spec): number =>
  Math.floor((23 / 24) * Math.min(24 * HOUR, ...services.map((service) => lifetimeOf(service, 'key'))));

/** A request that is open will be repeated, so keys outlast a wait in it, unless the file asks what happens if they do not. */
export const longestDowntimeOf = (spec: Spec): number =>
  Math.min(msOf(spec.clock ?? '1s'), spec.services.some(({ expires }) => expires?.key) ? Infinity : patienceOf(spec));

export const longestHoldOf = (spec: Spec): number => Math.min(longestDowntimeOf(spec), spec.limits.holdMs ?? Infinity);

/** In ms since 1970. Of Stripe's pages only a Checkout session ends, and a PaymentIntent can be paid for ever. */
export function endOf(service: Service, { state, detail, created, call, pageEnd = Infinity }: Thing): number {
  if (service.upstream !== undefined) return Infinity;
  if (state === 'held' && detail === undefined) return 1000 * created + lifetimeOf(service, 'hold');
  if (detail !== 'customer' || (service.preset === 'stripe' && !call.route.path.includes('/sessions'))) return Infinity;
  return 1000 * pageEnd;
}

/** In seconds since 1970. */
export function pageEndOf(service: Service, { created, fields }: Thing): number {
  const asked = service.preset && (Number(fields.expires_at) || Date.parse(String(fields.expiresAt)) / 1000);
  return asked || created + lifetimeOf(service, 'page') / 1000;
}
