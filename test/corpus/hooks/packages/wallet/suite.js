// The hooks of the wallet, and the options that the guide gives to a service with its own database.
import { fileURLToPath } from 'node:url';

const node = (file) => `node ${JSON.stringify(fileURLToPath(new URL(file, import.meta.url)))}`;

async function call(url, method, path, body) {
  const json = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(url + path, { method, signal: AbortSignal.timeout(5000), ...json });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return JSON.parse(text);
}

export function createHooks({ providerUrl }) {
  const state = async (method, path, body) => (await call(providerUrl, method, `/holds/${path}`, body)).state;
  return {
    reserve: async ({ key, act }) => (['held', 'captured'].includes(await state('PUT', key, { account: act.account, amount: act.amount })) ? 'done' : 'refused'),
    post: async ({ key }) => ((await state('POST', `${key}/capture`)) === 'captured' ? 'done' : 'refused'),
    release: async ({ key }) => ((await state('POST', `${key}/release`)) === 'captured' ? 'unknown' : 'done'),
    lookup: async ({ key }) => ((await state('GET', key)) === 'captured' ? 'done' : 'absent'),
  };
}

export const options = {
  provider: { run: node('service.js') },
  database: { kind: 'postgres', setup: node('migrate.js') },
  ledger: {
    open: ({ providerUrl, account, funds }) => call(providerUrl, 'POST', '/accounts', { name: account, balance: funds }),
    async balance({ providerUrl, account }) {
      const { balance, held, spent } = await call(providerUrl, 'GET', `/accounts/${encodeURIComponent(account)}`);
      return { free: balance - held, held, paid: spent };
    },
  },
};
