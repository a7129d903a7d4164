/** Runs the suite on a design of the wallet, on one route. */
import { fileURLToPath } from 'node:url';
import { type Conformance, runConformance } from '../../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../../runs/library/conformance-plan.ts';
import type { Form, WalletRoute } from '../../../../scripts/verdict-table.ts';

const inWallet = (file: string): string => fileURLToPath(new URL(`wallet/${file}`, import.meta.url));

interface Backend {
  readonly options: ConformanceOptions;
  stop?(): Promise<void>;
}

/** The suite starts each server that it can, so that the server's clock moves. A service without a store has its books in memory. */
const BACKENDS: Readonly<Record<WalletRoute, () => Promise<Backend>>> = {
  async postgres() {
    const { setup } = await import(inWallet('books/postgres.mjs'));
    return { options: { database: { kind: 'postgres', setup } } };
  },
  sqlite: async () => ({ options: {} }),
  service: async () => ({ options: { provider: { run: `node '${inWallet('server.mjs')}'`, kills: false } } }),
  grpc: async () => ({ options: { provider: { run: `node '${inWallet('grpc-server.mjs')}'`, kills: false } } }),
  inside: async () => ({
    options: { ...(await BACKENDS.postgres()).options, provider: { run: `node '${inWallet('whole-server.mjs')}'` } },
  }),
  card: () => BACKENDS.service(),
  seats: () => BACKENDS.service(),
  provider: async () => ({ options: { ledger: undefined } }),
  redis: async () => ({ options: { database: { kind: 'redis' } } }),
  async mongodb() {
    const { setup } = await import(inWallet('books/mongodb.mjs'));
    const { startMongodb } = await import('./mongodb-server.ts');
    const { url, stop } = await startMongodb();
    await setup({ databaseUrl: url });
    return { options: { database: url, acceptWarnings: ['clock-not-moved:store'] }, stop };
  },
};

export interface OpenRoute {
  run(design: string, form: Form, options: ConformanceOptions): Promise<Conformance>;
  close(): Promise<void>;
}

export async function openRoute(route: WalletRoute): Promise<OpenRoute> {
  const { hooksOf, ledgerOf } = await import(inWallet('hooks.mjs'));
  const backend = await BACKENDS[route]();
  return {
    async run(design, form, options) {
      const { ledger, close } = ledgerOf(route, design);
      const target = form === 'function' ? hooksOf(route, design) : `hooks:module:${inWallet('hooks.mjs')}`;
      Object.assign(process.env, { WALLET_ROUTE: route, WALLET_DESIGN: design });
      // On the route `inside`, the bug is in the service, and so are the replicas that it needs.
      const { replicas } = options;
      const ofService = route === 'inside' && {
        provider: { ...Object(backend.options.provider), replicas },
        replicas: 1,
      };
      const all = { ledger, ...backend.options, ...options, ...ofService };
      /** The wallet knows no currency. */
      const acceptWarnings = [...(all.acceptWarnings ?? []), ...(options.cases ? [] : ['currency-ignored'])];
      try {
        return await runConformance('hooks', target, { ...all, acceptWarnings });
      } finally {
        delete process.env.WALLET_ROUTE;
        delete process.env.WALLET_DESIGN;
        await close();
      }
    },
    close: async () => backend.stop?.(),
  };
}
