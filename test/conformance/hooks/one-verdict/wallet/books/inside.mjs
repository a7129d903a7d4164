/** The books behind `../whole-server.mjs`, which has the hooks too. */
import { request } from '../tools.mjs';

export function connect({ providerUrl }) {
  const route = (name) => async (body) =>
    JSON.parse((await request('POST', `${providerUrl}/${name}`, [200], body)).text);
  return {
    open: (account, funds) => route('open')({ account, funds }),
    balance: (account) => route('balance')({ account }),
    deposit: (account, amount) => route('deposit')({ account, amount }),
    hooks: Object.fromEntries(['reserve', 'post', 'release', 'lookup'].map((name) => [name, route(name)])),
    close() {},
  };
}
