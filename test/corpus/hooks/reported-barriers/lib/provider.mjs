// A client of the provider, and the plain hooks on top of it.
import { setTimeout as sleep } from 'node:timers/promises';
import { absent, done, notNow, refused } from './wire.mjs';

export function expect(reply, ...statuses) {
  if (!statuses.includes(reply.status)) throw new Error(`the provider answered ${reply.status}`);
  return reply;
}

export function connect({ retries = 0, timeoutMs = 5000 } = {}) {
  async function send(method, path, fields, idempotencyKey) {
    const signal = AbortSignal.timeout(timeoutMs); // for all tries together
    for (let attempt = 0; ; attempt++) {
      try {
        const response = await fetch(process.env.FINALITY_PROVIDER_URL + path, {
          method,
          signal,
          body: fields && new URLSearchParams(fields),
          headers: idempotencyKey ? { 'Idempotency-Key': idempotencyKey } : {},
        });
        const reply = { status: response.status, text: (await response.text()).trim(), retried: attempt > 0 };
        if (attempt === retries || (reply.status < 500 && reply.status !== 429)) return reply;
      } catch (error) {
        if (attempt === retries || signal.aborted) throw error;
      }
      await sleep(50 * 2 ** attempt + Math.random() * 25);
    }
  }
  return {
    authorize: ({ key, act, seconds }) => send('PUT', `/holds/${key}`, { ...act, seconds: Number(seconds) || 3600 }),
    void: (id) => send('DELETE', `/holds/${id}`),
    capture: ({ key, act }) => send('POST', '/charges', { ...act, order: key, hold: key }, key),
    sale: ({ key, act }, idempotencyKey = key) => send('POST', '/charges', { ...act, order: key }, idempotencyKey),
    refund: ({ key, act, parentKey }) => send('POST', '/refunds', { ...act, order: key, charge: parentKey }, key),
    find: ({ key, parentKey }) => send('GET', `/${parentKey ? 'refunds' : 'charges'}/${key}`),
  };
}

export function plainHooks(api) {
  async function reserve(call) {
    const reply = await api.authorize(call);
    if (reply.status === 402 || reply.status === 410) return refused;
    if (reply.status === 429 && !reply.retried) return notNow;
    expect(reply, 200, 201);
    return done(call.key);
  }

  async function release(call) {
    if (expect(await api.void(call.key), 200, 404, 410).status !== 404) return done();
    // The authorization may be on its way: use up its id.
    const { status } = expect(await api.authorize(call), 200, 201, 402, 410, 422);
    if (status !== 402 && status !== 410) expect(await api.void(call.key), 200, 410);
    return done();
  }

  async function lookup(call) {
    const reply = expect(await api.find(call), 200, 404);
    return reply.status === 200 ? done(reply.text) : absent;
  }

  async function outcome(call, reply) {
    if (expect(reply, 200, 201, 402, 410).status < 300) return done(reply.text);
    const earlier = await lookup(call);
    return earlier === absent ? refused : earlier;
  }

  return {
    hooks: { reserve, post: async (call) => outcome(call, await api.capture(call)), release, lookup },
    sale: async (call, idempotencyKey) => outcome(call, await api.sale(call, idempotencyKey)),
    reverse: async (call) => outcome(call, await api.refund(call)),
  };
}
