// On the core: posts only every quarter of an hour, in a batch; commit answers POSTING until then.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'batch', sinkId: 'batch-sink', batchMs: 15 * 60_000 },
});
