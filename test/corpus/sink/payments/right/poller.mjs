import { build } from '../core.mjs';

export const createSink = build({
  name: 'poller', sinkId: 'poller', pollMs: 3_000, deaf: true, retryMs: 5_000, pause: () => 20_000,
});
