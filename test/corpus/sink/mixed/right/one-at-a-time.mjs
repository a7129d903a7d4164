// On the core: serves one call after the other, also status (concurrency: 1), knows only HS256 and claims nothing optional.
import { build } from '../core.mjs';

export const createSink = build({
  ways: {
    name: 'one at a time', sinkId: 'single', oneAtATime: true, signatures: ['HS256'],
    capabilities: { concurrency: 1, revocation: false, faults: [], webhooks: false },
  },
});
