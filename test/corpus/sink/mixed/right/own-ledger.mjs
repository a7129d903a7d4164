// On the core: keeps reservations in a ledger of its own (reservesAt: sink) and never calls world.reserve or world.release.
import { build } from '../core.mjs';

export const createSink = build({
  ways: { name: 'own ledger', sinkId: 'own-ledger', ledger: true, capabilities: { reservesAt: 'sink' } },
});
