// Verifies Ed25519, alerts at every retry, keeps the reservation of what it could not post, releases after the answer,
// and tries ever more rarely, up to once in twenty-five minutes.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'loud-keeper', sinkId: 'keeper', alertsAtEachRetry: true, keepsAfterRefusal: true, freesAfterAnswer: true,
  postRetryMs: 60_000, postRetryMaxMs: 1_500_000, retryMs: 2000, capabilities: { signatures: ['Ed25519', 'HS256'] },
} });
