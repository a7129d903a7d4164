// On the core: writes ABORT itself when it is told to abort and the log is empty, and alerts at every retry.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'eager abort', sinkId: 'eager-abort', abortWrites: true, loud: true },
});
