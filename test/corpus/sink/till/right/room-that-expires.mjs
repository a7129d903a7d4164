import { build } from '../core.mjs';

export const createSink = build({
  expiryMs: 7200000,
  capabilities: {
    providerExpiryMs: 7200000
  }
});
