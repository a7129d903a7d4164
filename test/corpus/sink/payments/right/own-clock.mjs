import { build } from '../core.mjs';

export const createSink = build({
  name: 'own-clock', sinkId: 'own-clock', ownClock: true, retryMs: 200, pause: (count) => Math.min(100 * count, 2_000),
  without: ['clock.advance'], capabilities: { virtualClock: undefined, ttl: undefined, retryMs: 200 },
});
