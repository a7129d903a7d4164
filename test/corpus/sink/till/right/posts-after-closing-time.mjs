import { build } from '../core.mjs';

export const createSink = build({
  postAfterMs: 1200000
});
