// Log and provider are reached over plain HTTP at the URLs of initialize; the pipe carries the alerts only.
import { build } from '../core.mjs';
const make = build();
const E = encodeURIComponent;
const error = (code, kind, text) => Object.assign(new Error(text), { code, data: { kind } });
export function createSink(host) {
  let log, world;
  const end = new AbortController(); // a killed process sends nothing more
  const send = async (method, url, body, key) => {
    let r, text;
    try {
      r = await fetch(url, { method, redirect: 'manual', signal: end.signal, headers: { ...(body ? { 'content-type': 'application/json' } : {}), ...(key ? { 'idempotency-key': key } : {}) }, body: body && JSON.stringify(body) });
      text = await r.text();
    } catch (e) { throw error(-32020, 'indefinite', String(e)); }
    let json = {};
    try { json = JSON.parse(text) ?? {}; } catch { if (r.ok) throw error(-32011, 'indefinite', 'no JSON'); }
    return { status: r.status, json };
  };
  const result = ({ status, json }) => {
    if (status >= 200 && status < 300) return json;
    if (status === 402) return { accepted: false, final: true };
    if (status === 503 || status === 400) throw error(-32010, 'definite', 'HTTP ' + status);
    throw error(-32011, 'indefinite', 'HTTP ' + status);
  };
  const calls = {
    'log.read': async (p) => result(await send('GET', `${log}/composites/${E(p.compositeId)}/decision?digest=${E(p.compositeDigest)}`)),
    'log.cas': async (p) => {
      const r = await send('POST', `${log}/composites/${E(p.compositeId)}/decision?digest=${E(p.compositeDigest)}`, { value: p.value, writer: p.writer });
      if (r.status === 409) throw error(-32021, 'definite', 'refused without value');
      return result(r);
    },
    'world.reserve': async ({ idempotencyKey, ...p }) => result(await send('POST', `${world}/reservations`, p, idempotencyKey)),
    'world.release': async (p) => result(await send('DELETE', `${world}/reservations/${E(p.reservationId)}`)),
    'world.post': async ({ idempotencyKey, ...p }) => result(await send('POST', `${world}/effects`, p, idempotencyKey)),
    'world.lookup': async (p) => { const r = await send('GET', `${world}/effects?idempotencyKey=${E(p.idempotencyKey)}`); return r.status === 404 ? { found: false } : result(r); },
  };
  const inner = make({ ...host, disk: host.disk, dataDir: host.dataDir, notify: (m, p) => host.notify(m, p), call: (m, p) => (log && world && calls[m] ? calls[m](p) : host.call(m, p)) });
  return {
    handle(method, params) {
      if (method === 'initialize') { log = params.log?.url?.replace(/\/$/, ''); world = params.world?.url?.replace(/\/$/, ''); }
      return inner.handle(method, params);
    },
    close() { inner.close(); end.abort(); },
  };
}
