import { build } from '../core.mjs';

export const createSink = build({
  ownClock: true,
  retryMs: 200,
  longestPauseMs: 2000,
  ttl: undefined
});
