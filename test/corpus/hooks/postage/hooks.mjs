// The hooks that pass the kit's calls on to the postage service. Model-written.
const TIMEOUT_MS = 5_000;

// These tables turn the states that the service reports into the responses of the hooks.
const RESERVE = {
  held: 'done',
  paid: 'done',
  refused: 'refused',
  released: 'refused',
  expired: 'refused',
};
const POST = {
  paid: 'done',
  refused: 'refused',
  released: 'refused',
  expired: 'refused',
  unknown: 'refused', // The service has no order with this key.
};
const RELEASE = { released: 'done', expired: 'done', refused: 'done' };
const REVERSE = { refunded: 'done', 'refunded-by-other': 'refused', 'no-payment': 'refused' };

export function createHooks({ providerUrl }) {
  // A timeout or a broken connection throws, which the kit takes as unknown.
  async function call(path, fields) {
    const response = await fetch(`${providerUrl}/${path}`, {
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...(fields && {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(fields),
      }),
    });
    const text = await response.text();
    return { status: response.status, body: response.status === 200 ? JSON.parse(text) : {} };
  }

  const translate = (table, { body }) => table[body.state] ?? 'unknown';

  return {
    async reserve({ key, act: { account, currency, amount }, seconds }) {
      const reply = await call('reserve', { key, account, currency, amount: `${amount}`, seconds });
      // The service rejects an invalid order before it holds anything.
      return reply.status === 400 ? 'refused' : translate(RESERVE, reply);
    },
    post: async ({ key }) => translate(POST, await call('post', { key })),
    release: async ({ key }) => translate(RELEASE, await call('release', { key })),
    reverse: async ({ key, parentKey }) =>
      translate(REVERSE, await call('reverse', { key, parentKey })),
    async lookup({ key }) {
      const { body } = await call(`lookup?${new URLSearchParams({ key })}`);
      if (typeof body.exists !== 'boolean') return 'unknown';
      return body.exists ? 'done' : 'absent';
    },
  };
}
