import { build } from '../core.mjs';

export const createSink = build({
  pollsMs: 30000,
  missing: [
    'world.event'
  ],
  capabilities: {
    webhooks: false
  }
});
