// The till with the plain HTTP form of docs/adapter.md between it and the outside.
import { build, mistake } from '../core.mjs';

const definite = (reasonCode) => mistake(-32010, 'definite', reasonCode);
const name = encodeURIComponent;
const printable = (key) => /^[\x20-\x7e]+$/.test(key);

const client = (log, world) => {
  const send = async (method, url, body, key) => {
    const headers = { ...(body && { 'content-type': 'application/json' }), ...(key !== undefined && printable(key) && { 'idempotency-key': key }) };
    let response;
    let text;
    try {
      response = await fetch(url, { method, headers, ...(body && { body: JSON.stringify({ ...body, ...(key !== undefined && !printable(key) && { idempotencyKey: key }) }) }) });
      text = await response.text();
    } catch {
      throw mistake(-32020, 'indefinite', 'NO_REPLY'); // the connection broke
    }
    let value = {};
    try { value = JSON.parse(text); } catch { /* an answer without a body */ }
    return { status: response.status, value };
  };
  const asked = ({ status, value }) => {
    if (status === 402) return { accepted: false, final: true };
    if (status === 200 || status === 201) return value;
    if (status === 503 || status === 409 || status === 400) throw definite(`HTTP_${status}`);
    throw mistake(-32011, 'indefinite', `HTTP_${status}`);
  };
  const register = ({ compositeId, compositeDigest }) => `${log}/composites/${name(compositeId)}/decision?digest=${name(compositeDigest)}`;
  return {
    'log.read': async (place) => asked(await send('GET', register(place))),
    'log.cas': async ({ value, writer, ...place }) => {
      const answer = await send('POST', register(place), { value, writer });
      if (answer.status === 409) throw mistake(-32021, 'definite', 'REFUSED');
      return asked(answer);
    },
    'world.reserve': async ({ idempotencyKey, ...body }) => asked(await send('POST', `${world}/reservations`, body, idempotencyKey)),
    'world.release': async ({ reservationId }) => asked(await send('DELETE', `${world}/reservations/${name(reservationId)}`)),
    'world.post': async ({ idempotencyKey, ...body }) => asked(await send('POST', `${world}/effects`, body, idempotencyKey)),
    'world.lookup': async ({ idempotencyKey }) => {
      const answer = await send('GET', `${world}/effects?idempotencyKey=${name(idempotencyKey)}`);
      return answer.status === 404 ? { found: false } : asked(answer);
    },
    alert: async (params) => asked(await send('POST', world, { jsonrpc: '2.0', id: 1, method: 'alert', params })),
  };
};

export const createSink = (host) => {
  let outside;
  const sink = build({ patienceMs: 400, alertAsks: true, retryMs: 10_000, capabilities: { callTimeoutMs: 5_000 } })({
    dataDir: host.dataDir,
    disk: host.disk,
    call: (method, params) => outside[method](params),
    notify: host.notify,
  });
  return {
    ...sink,
    handle(method, params) {
      if (method === 'initialize') outside = client(params.log.url, params.world.url);
      return sink.handle(method, params);
    },
  };
};
