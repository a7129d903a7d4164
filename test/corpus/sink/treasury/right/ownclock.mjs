// No virtual clock: it takes the time from the machine, and looks every 20 ms at what is due.
import { build } from '../core.mjs';
export const createSink = (host) => {
  const sink = build({ ways: { retryMs: 200 } })(host);
  let last = 0;
  let timer;
  const tick = () => {
    const ms = Date.now() - last;
    if (!last || ms <= 0) return;
    last += ms;
    sink.handle('clock.advance', { ms }).catch(() => {});
  };
  const close = () => { clearInterval(timer); sink.close(); };
  return {
    async handle(method, params) {
      if (method === 'initialize') {
        last = Date.now();
        const answer = await sink.handle(method, { ...params, now: last });
        const { virtualClock, ttl, ...capabilities } = answer.capabilities;
        timer = setInterval(tick, 20);
        return { ...answer, capabilities };
      }
      if (method === 'clock.advance') throw Object.assign(new Error('my clock is my own'), { code: -32601, data: { kind: 'definite' } });
      if (method === 'shutdown') clearInterval(timer);
      tick();
      return sink.handle(method, params);
    },
    close,
  };
};
