/** What a case needs of a sink. Each function says why this sink lacks it, or returns null. */
import type { Trial } from '../../trial.ts';

type Lack = (trial: Trial) => string | null;

const NEEDS = {
  crashes: ({ cannotCrash }) => cannotCrash,
  'virtual clock': ({ isDriven }) => (isDriven ? null : 'it has no virtual clock'),
  concurrency: ({ capabilities: { concurrency } }) =>
    concurrency === false || concurrency === 1 ? 'it declares that it serves one call at a time' : null,
  revocation: ({ capabilities }) => (capabilities.revocation === true ? null : 'it has no capability revocation'),
  'consume store': ({ capabilities }) =>
    capabilities.faults?.includes('consumeStore') === true ? null : 'it has no fault consumeStore',
  webhooks: ({ capabilities }) => (capabilities.webhooks ? null : 'it has no capability webhooks'),
  'world.reserve': ({ capabilities: { reservesAt, world } }) =>
    reservesAt === 'sink' ? 'it reserves at itself' : world === true ? null : 'it does not call world.reserve',
  'world.post': ({ capabilities }) => (capabilities.world === true ? null : 'it does not call world.post'),
  'lasting reservations': ({ capabilities }) =>
    capabilities.providerExpiryMs === undefined ? null : 'its provider ends a reservation by itself',
  'expiring reservations': ({ capabilities }) =>
    capabilities.providerExpiryMs === undefined ? 'it declares no providerExpiryMs' : null,
  lines: ({ incarnations }) => (incarnations.lines === undefined ? 'it is not sent lines' : null),
} satisfies Record<string, Lack>;

export type NeedName = keyof typeof NEEDS;
export type Need = NeedName | Lack;

/** Why the sink does not meet the first need that it lacks; null if it meets all. */
export function lackOf(trial: Trial, needs: readonly Need[] = []): string | null {
  for (const need of needs) {
    const lack = (typeof need === 'string' ? NEEDS[need] : need)(trial);
    if (lack !== null) return lack;
  }
  return null;
}

const OPTIONAL: readonly Need[] = ['revocation', 'consume store', 'webhooks', 'expiring reservations', 'lines'];

/** Whether many sinks lack it. */
export const isOptional = (need: Need): boolean => OPTIONAL.includes(need);
