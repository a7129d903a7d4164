/** The effects files of these tests. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { fileAt } from '../clock/files.ts';
import { exampleInVersion2 } from '../examples.ts';

export const PROGRAMS = fileURLToPath(new URL('programs', import.meta.url));
export const QUEUES = join(PROGRAMS, '../../../../../examples/workers');

const HEAD = { format: 'composite-finality/effects', version: 2, cwd: PROGRAMS } as const;

export const BANK = {
  ...HEAD,
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
} as const;

export const PAY = { call: 'POST /pay/{order}', pending: { status: 202 } } as const;

/** Its queue is a list in Redis. */
export const shopOnRedis = (STYLE: string, more: Partial<OlderFile> = {}): OlderFile => ({
  ...BANK,
  env: { STYLE },
  serve: { run: 'node queue.mjs', port: 'env:PORT' },
  worker: 'node queue.mjs work',
  redis: { env: 'REDIS_URL' },
  actions: { pay: { ...PAY, makes: 'charge' } },
  limits: { repairMs: 1_500 },
  ...more,
});

/** Its queue is a folder, at which the worker looks every `seconds`. The harness sees nothing of that. */
export const shopOnFiles = (style: 'right' | 'forgets', seconds: number, more: Partial<OlderFile> = {}): OlderFile => ({
  ...BANK,
  env: { POLL: String(seconds) },
  serve: { run: 'python3 -B file-shop.py', port: 'env:PORT' },
  worker: `python3 -B file-worker.py ${style}`,
  actions: { pay: { call: PAY.call } },
  ...more,
});

/** A script queues its job in a table, at which the worker looks every `seconds`. */
export const scriptOnTable = (style: 'right' | 'lossy', seconds: number, more: Partial<OlderFile> = {}): OlderFile => ({
  ...HEAD,
  env: { POLL: String(seconds), LOSSY: style === 'lossy' ? '1' : '' },
  run: `psql {database.url} -c "insert into jobs values ('{order}') on conflict do nothing"`,
  worker: 'python3 -B table-worker.py',
  outcome: { done: [0], unknown: [1, 2] },
  database: {
    kind: 'postgres',
    env: 'DATABASE_URL',
    setup: "psql {database.url} -c 'create table jobs(id text primary key); create table results(id text primary key)'",
  },
  effects: { result: { list: { sql: "select id from results where id = '{order}'" } } },
  ...more,
});

const pathOfQueue = (queue: string): string => join(QUEUES, `${queue}.effects.yaml`);

export const CLOCKS = [
  ['with the default clock', {}],
  ['with a written clock', { clock: '1h' }],
] as const;

/** A file of examples/workers, by default in its older form. */
export const shopOnQueue = (
  queue: string,
  STYLE: 'right' | 'wrong',
  more: Partial<OlderFile>,
  version: 2 | 3 = 2,
): OlderFile => ({
  ...(version === 2 ? exampleInVersion2(`workers/${queue}`) : fileAt(pathOfQueue(queue))),
  passEnv: [],
  env: { STYLE },
  ...more,
});
