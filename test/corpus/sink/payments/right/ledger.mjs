import { build } from '../core.mjs';

export const createSink = build({
  name: 'own-ledger', sinkId: 'ledger/1', ledger: true, capabilities: { reservesAt: 'sink' },
});
