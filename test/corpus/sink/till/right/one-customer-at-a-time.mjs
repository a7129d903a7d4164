import { build } from '../core.mjs';

export const createSink = build({
  capabilities: {
    concurrency: 1
  }
});
