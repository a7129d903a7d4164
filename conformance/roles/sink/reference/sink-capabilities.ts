/** What the built-in sink claims of itself; some habits claim less, some more than there is. */
import type { Habits } from '../mutants/habits.ts';
import { retryMsOf } from './sink-reservations.ts';
import { PROVIDER_EXPIRY_MS } from './sink-work.ts';

export const capabilitiesOf = (habits: Habits): object => ({
  prepare: true,
  virtualClock: !habits.keepsItsOwnTime,
  world: true,
  callTimeoutMs: 1000,
  retryMs: retryMsOf(habits),
  ...(habits.promisesBriefly ? { ttl: { minMs: 50, maxMs: 400 } } : {}),
  decisionTrust: 'reread',
  faults: ['consumeStore'],
  revocation: true,
  concurrency: !habits.servesOneCallAtATime,
  reservesAt: habits.keepsItsOwnLedger ? 'sink' : 'provider',
  ...(habits.hearsNoWebhooks ? {} : { webhooks: true }),
  ...(habits.signsWithEd25519 || habits.takesThePublicKeyForASecret ? { signatures: ['Ed25519'] } : {}),
  ...(habits.hasAProviderThatExpires || habits.callsTheProvidersExpiryReleased
    ? { providerExpiryMs: PROVIDER_EXPIRY_MS }
    : {}),
});
