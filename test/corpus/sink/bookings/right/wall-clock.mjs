// A service with a clock of its own: real timers, and no clock.advance.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'wall-clock', sinkId: 'service', realClock: true, retryMs: 200, postRetryMs: 50, postRetryMaxMs: 1000,
  capabilities: { virtualClock: undefined, ttl: undefined, retryMs: 200 },
} });
