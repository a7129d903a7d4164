/** Files of version 3 for the programs in `programs/`. Most are a shop and a wallet, each with a Redis of its own. */
import { fileURLToPath } from 'node:url';

export const PROGRAMS = fileURLToPath(new URL('programs', import.meta.url));

export const HEAD = { format: 'composite-finality/effects', version: 3, cwd: PROGRAMS } as const;

export const moneyBy = (key: string) => ({
  money: {
    sum: [
      { at: 'shop', call: `GET /revenue/{${key}}`, value: '/n' },
      { at: 'wallet', call: `GET /balance/{${key}}`, value: '/n' },
    ],
  },
});

interface Changes {
  readonly env?: object;
  readonly shop?: object;
  readonly wallet?: object;
  readonly services?: object;
  readonly [field: string]: unknown;
}

export const shopAndWallet = (program: string, { env, shop, wallet, services, ...changes }: Changes = {}) => ({
  ...HEAD,
  env: { WALLET_URL: 'http://wallet:5000', NATS_URL: 'nats://bus:4222', ...env },
  services: {
    shop: { run: `node ${program}.mjs shop`, port: 5000, env: { REDIS_URL: 'redis://shop-db:6379' }, ...shop },
    wallet: { run: `node ${program}.mjs wallet`, port: 5000, env: { REDIS_URL: 'redis://wallet-db:6379' }, ...wallet },
    'shop-db': { kind: 'redis' },
    'wallet-db': { kind: 'redis' },
    ...services,
  },
  actions: { pay: { call: 'POST /pay/{order}' } },
  always: moneyBy('order'),
  ...changes,
});

export const repaired = <File extends { env?: object }>(file: File): File => ({
  ...file,
  env: { ...file.env, FIXED: '1' },
});

/** It uses only placeholders, so it also runs where the services share a host. */
export const withFiles = (env: object = {}, wallet: object = {}, changes: object = {}) => ({
  ...HEAD,
  env: { DATA: '{dir}', WALLET_URL: '{wallet.url}', ...env },
  services: {
    shop: { run: 'node files.mjs shop', port: 'env:PORT' },
    wallet: { run: 'node files.mjs wallet', port: 'env:PORT', ...wallet },
  },
  actions: { pay: { call: 'POST /pay/{order}' } },
  books: { debit: { at: 'wallet', call: 'GET /debits/{order}' } },
  ...changes,
});
