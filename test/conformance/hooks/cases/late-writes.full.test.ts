/** A model-written adapter for a service with gRPC, whose requests arrive late. */
import { promisify } from 'node:util';
import {
  Client,
  credentials,
  Server,
  ServerCredentials,
  type ServerUnaryCall,
  type sendUnaryData,
} from '@grpc/grpc-js';
import { expect, onTestFinished, test } from 'vitest';
import { type CreateHooks, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { causeAfter } from '../../../sentences.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn } from '../run.ts';
import { Wallet, type WalletRequest } from '../wallet-in-memory.ts';

const PATH = '/Wallet/Ask';
const CHANNEL = {
  'grpc.enable_http_proxy': 0,
  'grpc.initial_reconnect_backoff_ms': 20,
  'grpc.max_reconnect_backoff_ms': 100,
};
const encode = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const decode = (bytes: Buffer): unknown => JSON.parse(String(bytes));

/** The adapter remembers each release, which stops a later call of `reserve`, but not a request that is on its way. */
async function tested(marksReleases: boolean, id: string) {
  const wallet = Object.assign(new Wallet(), { marksReleases });
  const server = new Server();
  const respond = ({ request }: ServerUnaryCall<unknown, unknown>, send: sendUnaryData<unknown>): void =>
    send(null, wallet.carryOut(request as WalletRequest));
  server.register(PATH, respond, encode, decode, 'unary');
  const port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', ServerCredentials.createInsecure());
  onTestFinished(() => server.forceShutdown());
  const released = new Set<string>();
  const createHooks: CreateHooks = ({ providerUrl }) => {
    const client = new Client(new URL(providerUrl).host, credentials.createInsecure(), CHANNEL);
    const ask = (verb: string, { key, act }: { key: string; act: unknown }): Promise<unknown> =>
      new Promise((resolve, reject) => {
        client.makeUnaryRequest(PATH, encode, decode, { verb, key, act }, (error, state) =>
          error ? reject(error) : resolve(state),
        );
      });
    return {
      async reserve(call) {
        if (!released.has(call.key)) await ask('reserve', call);
        return released.has(call.key) ? ask('release', call).then(() => 'refused' as const) : 'done';
      },
      post: async (call) => ((await ask('post', call)) === 'paid' ? 'done' : 'refused'),
      async release(call) {
        released.add(call.key);
        await ask('release', call);
        return 'done';
      },
      lookup: async (call) => ((await ask('state', call)) === 'paid' ? 'done' : 'absent'),
      close: () => client.close(),
    };
  };
  const options = { provider: `http://127.0.0.1:${port}`, ledger: wallet.ledger, cases: [`hooks-${id}`] };
  return runConformance('hooks', createHooks, options);
}

test(
  'a release that only the adapter remembers fails, since a late request of reserve leaves a hold',
  KNOWN,
  async () => {
    const run = await tested(false, 'reserve-statements');
    expect(blamedIn(run.result), run.text).toEqual(['release hooks/overtaken']);
    expect(flat(run)).toMatch(causeAfter({ after: 'late request', at: 'provider', interrupted: 'reserve' }));
  },
);

test.each(['reserve', 'post', 'release'])(
  'late requests of %s pass if the service marks a release',
  KNOWN,
  async (hook) => {
    const { result, text } = await tested(true, `${hook}-statements`);
    expect(
      result.cases.map(({ verdict }) => verdict.verdict),
      text,
    ).toEqual(['passed']);
  },
);
