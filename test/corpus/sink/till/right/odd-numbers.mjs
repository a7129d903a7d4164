import { build } from '../core.mjs';

export const createSink = build({
  retryMs: 7777,
  ttl: {
    minMs: 7777,
    maxMs: 7777
  },
  capabilities: {
    callTimeoutMs: 777
  }
});
