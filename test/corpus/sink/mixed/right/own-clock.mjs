// On the core: has no virtual clock: real timers, and retries five times a second.
import { build } from '../core.mjs';

export const createSink = build({
  ways: {
    name: 'own clock', sinkId: 'own-clock', ownClock: true, retryMs: 200, capMs: 1000,
    capabilities: { virtualClock: false, ttl: { minMs: 200, maxMs: 86_400_000 } },
  },
});
