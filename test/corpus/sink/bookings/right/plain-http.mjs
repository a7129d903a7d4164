// Talks to log and provider with the HTTP client that the company has already, by the plain requests of the page.
import { build } from '../core.mjs';

const failure = (code, kind) => Object.assign(new Error(`HTTP: ${kind}`), { code, data: { kind } });

export function createSink(host) {
  let log, world;
  const alerts = new Set(); // an answer waits until the operator has been told
  const ask = async (method, url, body, key) => {
    const headers = {};
    if (body) headers['content-type'] = 'application/json';
    if (key !== undefined) {
      if (/^[\x21-\x7e](?:[\x20-\x7e]*[\x21-\x7e])?$/.test(key)) headers['idempotency-key'] = key;
      else body.idempotencyKey = key;
    }
    let response, text;
    try {
      response = await fetch(url, { method, headers, body: body && JSON.stringify(body) });
      text = await response.text();
    } catch {
      throw failure(-32011, 'indefinite'); // the connection broke
    }
    let json = {};
    try { json = JSON.parse(text); } catch { if (response.ok) throw failure(-32011, 'indefinite'); }
    return { status: response.status, json };
  };
  const answerOf = ({ status, json }) => {
    if (status === 200 || status === 201) return json;
    if (status === 402) return { accepted: false, final: true };
    if (status === 503) throw failure(-32010, 'definite');
    if (status === 400) throw failure(-32602, 'definite');
    throw failure(-32011, 'indefinite');
  };
  const part = encodeURIComponent;
  const calls = {
    'log.read': async (p) => answerOf(await ask('GET', `${log}/composites/${part(p.compositeId)}/decision?digest=${part(p.compositeDigest)}`)),
    'log.cas': async (p) => {
      const r = await ask('POST', `${log}/composites/${part(p.compositeId)}/decision?digest=${part(p.compositeDigest)}`,
        { value: p.value, writer: p.writer });
      if (r.status === 409) throw Object.assign(new Error('refused without value'), { code: -32021 });
      return answerOf(r);
    },
    'world.reserve': async ({ idempotencyKey, ...p }) => answerOf(await ask('POST', `${world}/reservations`, p, idempotencyKey)),
    'world.release': async (p) => answerOf(await ask('DELETE', `${world}/reservations/${part(p.reservationId)}`)),
    'world.post': async ({ idempotencyKey, ...p }) => answerOf(await ask('POST', `${world}/effects`, p, idempotencyKey)),
    'world.lookup': async (p) => {
      const r = await ask('GET', `${world}/effects?idempotencyKey=${part(p.idempotencyKey)}`);
      return r.status === 404 ? { found: false } : answerOf(r);
    },
  };
  const sink = build({ ways: { name: 'plain-http', sinkId: 'http-sink' } })({
    dataDir: host.dataDir, disk: host.disk,
    call: (method, params) => calls[method](params),
    notify(method, params) {
      const sent = fetch(world, {
        method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
      }).then((r) => r.text()).catch(() => {}).finally(() => alerts.delete(sent));
      alerts.add(sent);
    },
  });
  return {
    async handle(method, params) {
      if (method === 'initialize') { log = params.log.url; world = params.world.url; }
      try { return await sink.handle(method, params); } finally { await Promise.all(alerts); }
    },
    close: () => sink.close(),
  };
}
