/** What a case needs of a sink. Each function says why this sink lacks it, or returns null. */
import type { Trial } from '../../trial.ts';

type Lack = (trial: Trial) => string | null;

const NEEDS = {
  crashes: ({ cannotCrash }) => cannotCrash,
  'virtual clock': ({ hasVirtualClock }) => (hasVirtualClock ? null : 'only for sinks with a virtual clock'),
  concurrency: ({ capabilities: { concurrency } }) =>
    concurrency === false || concurrency === 1 ? 'only for sinks that serve concurrent calls' : null,
  revocation: ({ capabilities }) =>
    capabilities.revocation === true ? null : 'only for sinks with the capability revocation',
  'consume store': ({ capabilities }) =>
    capabilities.faults?.includes('consumeStore') === true
      ? null
      : 'only for sinks that declare the fault consumeStore',
  webhooks: ({ capabilities }) => (capabilities.webhooks ? null : 'only for sinks with the capability webhooks'),
  'world.reserve': ({ capabilities: { reservesAt, world } }) =>
    reservesAt === 'sink'
      ? 'only for sinks that reserve at their provider'
      : world === true
        ? null
        : 'only for sinks that call world.reserve',
  'world.post': ({ capabilities }) => (capabilities.world === true ? null : 'only for sinks that call world.post'),
  'lasting reservations': ({ capabilities }) =>
    capabilities.providerExpiryMs === undefined ? null : 'only for sinks whose provider lets no reservation expire',
  'expiring reservations': ({ capabilities }) =>
    capabilities.providerExpiryMs === undefined ? 'only for sinks that declare providerExpiryMs' : null,
  lines: ({ incarnations }) => (incarnations.lines === undefined ? 'only for stdio targets' : null),
} satisfies Record<string, Lack>;

export type NeedName = keyof typeof NEEDS;
export type Need = NeedName | Lack;

/** Why the sink does not meet the first need that it lacks; null if it meets all. */
export function whyNotMet(trial: Trial, needs: readonly Need[] = []): string | null {
  for (const need of needs) {
    const lack = (typeof need === 'string' ? NEEDS[need] : need)(trial);
    if (lack !== null) return lack;
  }
  return null;
}

const OPTIONAL: readonly Need[] = ['revocation', 'consume store', 'webhooks', 'expiring reservations', 'lines'];

/** Whether many sinks lack the need. A test runner shows the cases with such needs as one group. */
export const isOptional = (need: Need): boolean => OPTIONAL.includes(need);
