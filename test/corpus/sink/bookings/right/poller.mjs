// A worker that asks the log every few seconds and posts before anybody tells it to. A silent log is no HOLD before the
// timer has fired. It looks for the effect before each post, also the first.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'poller', sinkId: 'worker-7', pollMs: 3000, silentLog: 'prepared', looksFirst: true, sameWhileDown: true,
  capabilities: { webhooks: undefined },
} });
