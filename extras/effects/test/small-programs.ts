/** Effects files for the programs of `programs/` that several tests use. */
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { fileOf, HEAD, PROGRAMS } from './tested.ts';

const served = (program: string, STYLE: string) =>
  ({
    ...HEAD,
    version: 2,
    cwd: PROGRAMS,
    serve: { run: `node ${program}`, port: 'env:PORT' },
    env: { STYLE },
  }) as const;

const BANK = { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } };
const CHARGE = { at: 'bank', prepare: 'POST /holds', commit: 'POST /holds/:id/capture', abort: 'POST /holds/:id/void' };
const AUTHORIZE = { call: 'POST /payments', body: { order: '{order}' } };

export const gatewayAsResource = (style: string): OlderFile => ({
  ...served('gateway.mjs', style),
  services: BANK,
  limits: { settleMs: 50 },
  effects: {
    pay: { prepare: AUTHORIZE, commit: 'POST /payments/:id/capture', abort: 'POST /payments/:id/void' },
    charge: CHARGE,
  },
});

export const gatewayAsActions = (style: string): OlderFile => ({
  ...gatewayAsResource(style),
  effects: { charge: style === 'refunds' ? { ...CHARGE, undo: 'POST /holds/:id/refund' } : CHARGE },
  actions: {
    authorize: { ...AUTHORIZE, holds: 'charge' },
    capture: { call: 'POST /payments/{order}/capture', makes: 'charge', after: 'authorize' },
    void: { call: 'POST /payments/{order}/void', undoes: 'charge', after: 'authorize' },
  },
});

export const parcels = (style: string, effect: object = {}): OlderFile => ({
  ...served('parcels.mjs', style),
  services: { post: { env: 'POST_URL', key: 'header:Idempotency-Key' } },
  limits: { settleMs: 50 },
  effects: { parcel: { at: 'post', same: 'ref', do: 'POST /parcels', ...effect } },
  actions: { ship: { call: 'POST /ship/{order}' } },
});

export const slowLogin = (style: string): OlderFile => ({
  ...served('slow-login.mjs', style),
  services: { bank: { env: 'BANK_URL' } },
  limits: { settleMs: 50, rivalMs: 200, runMs: 8_000 },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
  actions: { pay: { call: 'POST /{order}', makes: 'charge' } },
});

export const seatWithInvariant = (style: string): OlderFile => ({
  ...served('seat.mjs', style),
  limits: { settleMs: 50 },
  effects: {},
  actions: { hold: { call: 'POST /holds/{order}' } },
  always: { 'one-holder': { call: 'GET /surplus' } },
});

export const seatWithBook = (style: string): OlderFile => ({
  ...served('seat.mjs', style),
  limits: { settleMs: 50 },
  effects: {},
  actions: { hold: { call: 'POST /holds/{order}', holds: 'seat' } },
  books: { seat: { call: 'GET /holds/{order}', state: '/state', held: ['held'], stands: ['sold'] } },
});

export function wallet(STYLE: string, kind: 'postgres' | 'mysql' = 'postgres'): OlderFile {
  const file = fileOf('wallet');
  return { ...file, env: { STYLE }, database: { ...file.database, kind }, limits: { settleMs: 300, rivalMs: 20_000 } };
}

/** The server starts once the poller has its connection, so the poller is at work throughout. */
export const withPoller = (file: OlderFile, how: 'in-transaction' | 'autocommit'): OlderFile => ({
  ...file,
  serve: { ...file.serve, run: `node ${PROGRAMS}/poller.mjs ${how} | { read polling; ${file.serve?.run}; }` },
});
