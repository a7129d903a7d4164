import { build } from '../core.mjs';

export const createSink = build({
  releaseAfterMs: 2400000
});
