/**
 * The *needs* of a case: what a sink must have for the case to apply, as in `needs: ['crashes', 'webhooks']`. `../../role.ts` skips the case
 * otherwise, and the report prints the reason. The capability `world` means that the sink calls the mock provider.
 */
import type { Trial } from '../../trial.ts';

/** Returns why the sink lacks a need, or null if the sink meets it. */
type NeedCheck = (trial: Trial) => string | null;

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
  // Only a sink on stdio has `lines`, through which a case sends raw lines.
  lines: ({ incarnations }) => (incarnations.lines === undefined ? 'only for stdio targets' : null),
} satisfies Record<string, NeedCheck>;

export type NeedName = keyof typeof NEEDS;
export type Need = NeedName | NeedCheck;

/** Returns the reason for the first need that the sink lacks, or null if it meets all. */
export function whyNeedsAreNotMet(trial: Trial, needs: readonly Need[] = []): string | null {
  for (const need of needs) {
    const reason = (typeof need === 'string' ? NEEDS[need] : need)(trial);
    if (reason !== null) return reason;
  }
  return null;
}

const OPTIONAL: readonly Need[] = ['revocation', 'consume store', 'webhooks', 'expiring reservations', 'lines'];

/** Whether many sinks lack the need. A test runner shows the cases with such needs as one group. */
export const isOptionalNeed = (need: Need): boolean => OPTIONAL.includes(need);
