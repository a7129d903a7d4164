/** The books behind `../grpc-server.mjs`. The messages are JSON, so no file of Protocol Buffers is needed. */
import { promisify } from 'node:util';
import { credentials, makeGenericClientConstructor } from '@grpc/grpc-js';

const encode = (message) => Buffer.from(JSON.stringify(message));

export const METHOD = {
  path: '/wallet.Books/Ask',
  requestSerialize: encode,
  requestDeserialize: JSON.parse,
  responseSerialize: encode,
  responseDeserialize: JSON.parse,
};

const Client = makeGenericClientConstructor({ ask: METHOD }, 'Books');
const CHANNEL = {
  'grpc.enable_http_proxy': 0,
  'grpc.use_local_subchannel_pool': 1,
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 200,
};

export function connect({ providerUrl }) {
  const client = new Client(new URL(providerUrl).host, credentials.createInsecure(), CHANNEL);
  const call = promisify(client.ask.bind(client));
  const ask = (route, id, body) => call({ route, id, body }, { deadline: Date.now() + 5_000 });
  return {
    ask,
    open: (account, funds) => ask('PUT accounts', account, { funds }),
    balance: (account) => ask('GET accounts', account),
    stateOf: (key) => ask('GET orders', key),
    change: ({ key, ...change }) => ask('POST orders', key, change),
    close: () => client.close(),
  };
}
