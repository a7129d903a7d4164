/**
 * How long a provider keeps an idempotency key, a hold and a payment page, and how long the harness may therefore delay a program.
 * Such spans pass only on the virtual clock. The file's `clock`, such as `7d`, says how much time a test may let pass. All are in ms.
 */
import { HOUR, msOf, SECOND } from './lengths.ts';
import type { PresetName } from './schema.ts';
import type { Service, Spec } from './spec.ts';

type Lifetimes = NonNullable<Service['expires']>;

const DEFAULT_LIFETIMES: Readonly<Record<PresetName, Lifetimes>> = {
  stripe: { key: '24h', hold: '7d', page: '24h' },
  paypal: { key: '6h', hold: '29d' },
  adyen: { key: '7d', hold: '28d', page: '1h' },
  a2a: {},
};

export function lifetimeOf({ preset, expires }: Service, what: keyof Lifetimes): number {
  const length = expires?.[what] ?? (preset && DEFAULT_LIFETIMES[preset][what]);
  return length === undefined ? Infinity : msOf(length);
}

/** PayPal's Payments API, which has the captures of authorizations and the refunds, keeps keys longer than its Orders API. */
export const keyLifetimeAt = (service: Service, path: string): number =>
  service.preset === 'paypal' && path.startsWith('/v2/payments/')
    ? msOf(service.expires?.key ?? '45d')
    : lifetimeOf(service, 'key');

/** A retry must arrive well before its key expires. Of a day, this share leaves an hour to spare. */
const SAFE_SHARE_OF_LIFETIME = 23 / 24;
/** The file does not say how long the program keeps its own idempotency keys. */
const ASSUMED_KEY_LIFETIME_MS = 24 * HOUR;

/** Returns for how long a client may retry a request: a little less than the shortest lifetime of any key. */
export function retryWindowOf({ services }: Spec): number {
  const lifetimes = services.map((service) => lifetimeOf(service, 'key'));
  return Math.floor(SAFE_SHARE_OF_LIFETIME * Math.min(ASSUMED_KEY_LIFETIME_MS, ...lifetimes));
}

/**
 * Returns for how long the harness may keep the program down: at most the file's `clock`, or a second without one. An interrupted
 * request is retried afterwards, so the downtime also stays within the retry window, unless the file tests `expires.key`.
 */
export function longestDowntimeOf(spec: Spec): number {
  const availableMs = spec.clock === undefined ? SECOND : msOf(spec.clock);
  const testsKeyExpiry = spec.services.some(({ expires }) => expires?.key);
  return testsKeyExpiry ? availableMs : Math.min(availableMs, retryWindowOf(spec));
}

/** Returns for how long the harness may delay one message. The file can set that as `limits.holdMs`. */
export const longestMessageDelayOf = (spec: Spec): number =>
  Math.min(longestDowntimeOf(spec), spec.limits.holdMs ?? Infinity);
