// The four hooks and the test's ledger, on the HTTP API that both wallet services share.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

/** Calls one route. Anything but a 200 throws, which the kit takes for "unknown". */
async function call(baseUrl, route, body) {
  const response = await fetch(`${baseUrl}/${route}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(5000),
  });
  const text = await response.text();
  if (response.status !== 200) throw new Error(`${route}: ${response.status} ${text}`);
  return JSON.parse(text);
}

/** Repeats an idempotent call while the service is unavailable. */
async function callPatiently(baseUrl, route, body) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call(baseUrl, route, body);
    } catch (error) {
      if (attempt === 8) throw error;
      await sleep(100 * attempt);
    }
  }
}

export function createHooks({ providerUrl }) {
  const outcomeOf = async (route, body) => (await call(providerUrl, route, body)).outcome;
  return {
    reserve: async ({ key, act: { account, amount, currency }, seconds }) => {
      const isPayable = typeof account === 'string' && Number.isSafeInteger(amount) && amount > 0 && currency === 'EUR';
      return isPayable ? outcomeOf('reserve', { key, account, amount, seconds }) : 'refused';
    },
    post: ({ key }) => outcomeOf('capture', { key }),
    release: ({ key }) => outcomeOf('release', { key }),
    lookup: ({ key }) => outcomeOf('lookup', { key }),
  };
}

export const ledger = {
  async open({ providerUrl, account, funds }) {
    await callPatiently(providerUrl, 'open', { account, funds });
  },
  balance: ({ providerUrl, account }) => callPatiently(providerUrl, 'balance', { account }),
  async deposit({ providerUrl, account, amount }) {
    await callPatiently(providerUrl, 'topup', { id: randomUUID(), account, amount });
  },
};
