import { build } from '../core.mjs';

export const createSink = build({
  name: 'bare', sinkId: '0', noReceipt: true, retryEachTtl: true,
  without: ['sink.effects', 'sink.reservations', 'sink.revoke', 'fault.set', 'world.event'],
  capabilities: {
    retryMs: undefined, ttl: undefined, revocation: undefined, faults: undefined, webhooks: undefined,
    decisionTrust: undefined,
  },
});
