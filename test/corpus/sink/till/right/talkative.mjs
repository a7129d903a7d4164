import { build } from '../core.mjs';

export const createSink = build({
  extras: true,
  capabilities: {
    'x-colour': 'green',
    concurrency: 16
  }
});
