// In front of a bank that ends an authorisation by itself after a while. A decision that comes after that cannot be
// posted: the sink says so without asking the bank, tells an operator, and keeps what is left of the reservation.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'bank-with-expiry', sinkId: 'bank', expiryMs: 7_200_000, cannotPostAtOnce: true, keepsAfterRefusal: true, reports: false,
  capabilities: { providerExpiryMs: 7_200_000, ttl: { minMs: 5000, maxMs: 3_600_000 } },
} });
