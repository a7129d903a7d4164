import { build } from '../core.mjs';

export const createSink = build({
  retryMs: 9000,
  longestPauseMs: 3300000
});
