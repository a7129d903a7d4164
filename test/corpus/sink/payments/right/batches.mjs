import { build } from '../core.mjs';

export const createSink = build({
  name: 'batch-file', sinkId: 'BATCH 0001', batchMs: 20 * 60_000, lazyRelease: true, pause: () => 20 * 60_000,
});
