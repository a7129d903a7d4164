// Four thin hooks that call service.mjs. An exception means "unknown", and the kit then tries again.

export function createHooks({ providerUrl = process.env.PAYMENTS_URL }) {
  /** 402 and 409 are definite refusals. Any other error says nothing about what has happened. */
  async function request(path, options) {
    const response = await fetch(`${providerUrl}${path}`, { ...options, signal: AbortSignal.timeout(3000) });
    if (![200, 402, 409].includes(response.status)) throw new Error(`HTTP ${response.status}`);
    return response.json();
  }

  const find = async (key) => (await request(`/authorizations?reference=${key}`))[0];

  const authorize = ({ key, act, seconds }, idempotencyKey) =>
    request('/authorizations', {
      method: 'POST',
      headers: { 'idempotency-key': idempotencyKey },
      body: JSON.stringify({ account: act.account, amount: act.amount, reference: key, ttlSeconds: seconds }),
    });

  return {
    async reserve(fields) {
      // The service knows no currency, and its accounts are in euros.
      if (fields.act.currency !== 'EUR') return 'refused';
      const retry = () => authorize(fields, fields.key);
      const { status } = await authorize(fields, fields.key).catch(retry);
      return status === 'authorized' || status === 'captured' ? 'done' : 'refused';
    },

    async post({ key }) {
      const found = await find(key);
      if (found === undefined) return 'refused';
      const { status } = await request(`/authorizations/${found.id}/capture`, { method: 'POST' });
      return status === 'captured' ? 'done' : 'refused';
    },

    async release(fields) {
      // The reserve may still be on its way. Authorizing under its idempotency key turns that request into a mere repeat.
      const found = (await find(fields.key)) ?? (await authorize(fields, fields.key));
      await request(`/authorizations/${found.id}/void`, { method: 'POST' });
      return 'done';
    },

    async lookup({ key }) {
      const payment = await find(key);
      return payment?.status === 'captured' ? 'done' : 'absent';
    },
  };
}
