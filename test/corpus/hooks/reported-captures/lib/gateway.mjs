// The provider's client, and plain hooks on top of it.
import { setTimeout as sleep } from 'node:timers/promises';

export const ok = ({ status }) => status === 200 || status === 201;

export function gateway({ retries = 0 } = {}) {
  // Returns a definite reply or throws. All tries share five seconds.
  async function send(method, path, fields, idempotencyKey) {
    const signal = AbortSignal.timeout(5000);
    for (let attempt = 0; ; attempt++) {
      try {
        const response = await fetch(process.env.FINALITY_PROVIDER_URL + path, {
          method,
          signal,
          body: fields && new URLSearchParams(fields),
          headers: idempotencyKey ? { 'Idempotency-Key': idempotencyKey } : {},
        });
        const { status } = response;
        const text = (await response.text()).trim();
        if (status >= 500 || status === 429 || status === 401) throw new Error(`provider answered ${status}`);
        return { status, text };
      } catch (error) {
        if (attempt >= retries || signal.aborted) throw error;
        await sleep(50 * 2 ** attempt + Math.random() * 25);
      }
    }
  }

  const api = {
    authorize: ({ key, act, seconds }) => send('PUT', `/holds/${key}`, { ...act, seconds: (Number(seconds) || 3600) + 60 }),
    cancel: (key) => send('DELETE', `/holds/${key}`),
    capture: ({ key, act }, token) => send('POST', '/charges', { ...act, order: key, hold: key }, token),
    sale: ({ key, act }, token) => send('POST', '/charges', { ...act, order: key }, token),
    refund: ({ key, act, parentKey }, token) => send('POST', '/refunds', { ...act, order: key, charge: parentKey }, token),
  };

  async function lookup({ key, parentKey }) {
    const reply = await send('GET', `/${parentKey ? 'refunds' : 'charges'}/${key}`);
    if (ok(reply)) return ['done', reply.text];
    return reply.status === 404 ? 'absent' : 'unknown';
  }

  // A "no" is a refusal only if no earlier try has moved the money.
  async function outcome(call, reply) {
    if (ok(reply)) return ['done', reply.text];
    if (![402, 404, 410].includes(reply.status)) return 'unknown';
    const found = await lookup(call);
    return found === 'absent' ? 'refused' : found;
  }

  async function reserve(call) {
    const reply = await api.authorize(call);
    if (ok(reply)) return ['done', call.key];
    return [402, 410].includes(reply.status) ? 'refused' : 'unknown';
  }

  async function release(call) {
    let reply = await api.cancel(call.key);
    if (reply.status === 404) {
      // Use the id up, in case an authorization is still on its way.
      if ([402, 410].includes((await api.authorize(call)).status)) return 'done';
      reply = await api.cancel(call.key);
    }
    return [200, 410].includes(reply.status) ? 'done' : 'unknown';
  }

  const post = async (call) => outcome(call, await api.capture(call, call.key));
  const reverse = async (call) => outcome(call, await api.refund(call, call.key));
  return { api, outcome, hooks: { reserve, post, release, lookup, reverse } };
}
