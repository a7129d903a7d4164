import { build } from '../core.mjs';

export const createSink = build({
  settleLost: true
});
