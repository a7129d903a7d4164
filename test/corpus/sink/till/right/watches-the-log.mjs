import { build } from '../core.mjs';

export const createSink = build({
  watchMs: 3000
});
