// On the core: answers commit with an error and stays PREPARED while the log is silent, until its timer fires; errors while the store is down; no receipts.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'patient', sinkId: 'patient', patient: 'error', strictStore: true, noReceipts: true },
});
