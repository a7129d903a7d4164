// A warehouse that reserves in its own ledger. The provider hears of nothing but the effect.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'own-ledger', sinkId: 'warehouse', ownLedger: true, capabilities: { reservesAt: 'sink' },
} });
