/** How long a provider keeps a key, a hold and a payment page, under a clock. In ms. */
import { HOUR, MINUTE, msOf } from './lengths.ts';
import type { PresetName } from './schema.ts';
import type { Service, Spec } from './spec.ts';

type Lifetimes = NonNullable<Service['expires']>;

const USUAL: Readonly<Record<PresetName, Lifetimes>> = {
  stripe: { key: '24h', hold: '7d', page: '24h' },
  paypal: { key: '6h', hold: '29d' },
  adyen: { key: '7d', hold: '28d', page: '1h' },
  a2a: {},
};

export function lifetimeOf({ preset, expires }: Service, what: keyof Lifetimes): number {
  const length = expires?.[what] ?? (preset && USUAL[preset][what]);
  return length === undefined ? Infinity : msOf(length);
}

/** PayPal's Payments API, which has the captures of authorizations and the refunds, keeps keys longer than its Orders API. */
export const keyLifetimeAt = (service: Service, path: string): number =>
  service.preset === 'paypal' && path.startsWith('/v2/payments/')
    ? msOf(service.expires?.key ?? '45d')
    : lifetimeOf(service, 'key');

/** For so long a client may repeat a request. The program's own keys are taken to last a day. */
export const retryWindowOf = ({ services }: Spec): number =>
  Math.floor((23 / 24) * Math.min(24 * HOUR, ...services.map((service) => lifetimeOf(service, 'key'))));

/** A request that is open will be repeated, so keys outlast a wait in it, unless the file asks what happens if they do not. */
export const longestDowntimeOf = (spec: Spec): number =>
  Math.min(
    msOf(spec.clock ?? '1s'),
    spec.services.some(({ expires }) => expires?.key) ? Infinity : retryWindowOf(spec),
  );

/** It outlasts a timeout of five minutes. A backoff that has grown for so long still ends within the horizon. */
const DEFAULT_WAIT_MS = 6 * MINUTE;

export const longestMessageDelayOf = (spec: Spec): number =>
  spec.clock === undefined
    ? (spec.limits.holdMs ?? DEFAULT_WAIT_MS)
    : Math.min(longestDowntimeOf(spec), spec.limits.holdMs ?? Infinity);
