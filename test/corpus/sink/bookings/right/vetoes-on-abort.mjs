// Takes sink.abort on an empty log as a reason to write ABORT itself, and acts on the value that the log returns.
// Reads the log before it reserves (so that it need not reserve in vain) and again afterwards.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'vetoes-on-abort', sinkId: 'stock', writesOnAbort: true, readsTwice: true, retryMs: 1000,
} });
