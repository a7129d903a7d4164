import { build } from '../core.mjs';

const fail = (code, kind, reasonCode) => Object.assign(new Error(reasonCode), { code, data: { kind, reasonCode } });
const part = encodeURIComponent;

function wire(host, { log, world }) {
  async function ask(verb, url, body, key) {
    let status;
    let text;
    try {
      const response = await fetch(url, {
        method: verb,
        headers: { ...(body && { 'content-type': 'application/json' }), ...(key && { 'idempotency-key': key }) },
        body: body && JSON.stringify(body),
      });
      status = response.status;
      text = await response.text();
    } catch { throw fail(-32020, 'indefinite', 'NO_REPLY'); }
    if (status === 200 || status === 201) return JSON.parse(text);
    if (status === 404) return { found: false };
    if (status === 402) return { accepted: false, final: true };
    if (status === 503 || status === 400) throw fail(-32010, 'definite', `HTTP_${status}`);
    throw fail(-32011, 'indefinite', `HTTP_${status}`);
  }
  const decision = (p) => `${log.url}/composites/${part(p.compositeId)}/decision?digest=${part(p.compositeDigest)}`;
  const methods = {
    'log.read': (p) => ask('GET', decision(p)),
    'log.cas': (p) => ask('POST', decision(p), { value: p.value, writer: p.writer }).catch((error) => {
      throw error.message === 'HTTP_409' ? fail(-32021, undefined, 'REFUSED') : error;
    }),
    'world.reserve': ({ idempotencyKey, ...body }) => ask('POST', `${world.url}/reservations`, body, idempotencyKey),
    'world.release': (p) => ask('DELETE', `${world.url}/reservations/${part(p.reservationId)}`),
    'world.post': ({ idempotencyKey, ...body }) => ask('POST', `${world.url}/effects`, body, idempotencyKey),
    'world.lookup': (p) => ask('GET', `${world.url}/effects?idempotencyKey=${part(p.idempotencyKey)}`),
  };
  return {
    call: (method, params) => methods[method](params),
    notify: (method, params) => fetch(world.url, {
      method: 'POST', headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ jsonrpc: '2.0', method, params }),
    }).then((response) => response.text()),
  };
}

export const createSink = build({ name: 'plain-http', sinkId: 'plain-http', wire, retryEachTtl: true, capabilities: { retryMs: undefined } });
