import { build } from '../core.mjs';

export const createSink = build({
  receipts: false,
  missing: [
    'sink.effects',
    'sink.reservations',
    'sink.revoke',
    'fault.set',
    'world.event'
  ],
  capabilities: {
    revocation: undefined,
    faults: undefined,
    webhooks: undefined,
    decisionTrust: undefined,
    reservesAt: undefined
  }
});
