import { build } from '../core.mjs';

const MINUTE = 60_000;

export const createSink = build({
  name: 'patient', sinkId: 'patient', retryMs: 10 * MINUTE, pause: () => 59 * MINUTE,
  capabilities: { ttl: { minMs: 10 * MINUTE, maxMs: 45 * 24 * 60 * MINUTE } },
});
