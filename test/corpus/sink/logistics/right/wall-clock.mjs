// No virtual clock: its own time drives it, looked at every 10 ms.
import { build } from '../core.mjs';
const make = build({ ways: { retryMs: 200, backoffMs: 300 } });
export function createSink(host) {
  const inner = make({ dataDir: host.dataDir, disk: host.disk, notify: (m, p) => host.notify(m, p), call: async (m, p) => { try { return await host.call(m, p); } finally { if (!closed) tick(); } } });
  let last, timer, closed = false;
  const tick = () => {
    const ms = Math.max(0, Date.now() - last);
    last += ms;
    inner.handle('clock.advance', { ms }).catch(() => {});
  };
  return {
    async handle(method, params) {
      if (method === 'clock.advance') throw Object.assign(new Error('no virtual clock'), { code: -32601, data: { kind: 'definite' } });
      if (method === 'initialize') last = params.now;
      else if (last !== undefined) tick();
      if (method === 'shutdown') { closed = true; clearInterval(timer); }
      const out = await inner.handle(method, params);
      if (method !== 'initialize') return out;
      if (!closed) { clearInterval(timer); timer = setInterval(tick, 10); }
      const { virtualClock, ttl, ...rest } = out.capabilities;
      return { ...out, capabilities: { ...rest, ttl: { minMs: 500, maxMs: 3_600_000 } } };
    },
    close() { closed = true; clearInterval(timer); inner.close(); },
  };
}
