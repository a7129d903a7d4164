// Looks up before the very first post, alerts at every retry, each time on two channels with codes of its own.
import { build } from '../core.mjs';
export const createSink = (host) => build({ ways: { looksFirst: true, alertsAlways: true, retryMs: 250 } })({
  ...host,
  call: (method, params) => host.call(method, params),
  disk: host.disk,
  dataDir: host.dataDir,
  notify(method, params) {
    host.notify(method, params);
    host.notify(method, { ...params, reasonCode: `PAGER ${params.reasonCode}` }); // a second channel
  },
});
