/** The books behind `../server.mjs`. */
import { request } from '../tools.mjs';

export function connect({ providerUrl }) {
  const ask = async (method, path, body) => JSON.parse((await request(method, providerUrl + path, [200], body)).text);
  return {
    open: (account, funds) => ask('PUT', `/accounts/${account}`, { funds }),
    balance: (account) => ask('GET', `/accounts/${account}`),
    stateOf: (key) => ask('GET', `/orders/${key}`),
    change: ({ key, ...change }) => ask('POST', `/orders/${key}`, change),
    close() {},
  };
}
