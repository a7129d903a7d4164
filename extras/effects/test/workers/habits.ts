/** A model-written shop whose worker has the habits that are named, and polls every `seconds`. */
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { BANK, PAY } from './files.ts';

export const shop = (HABITS: string, seconds: number, more: Partial<OlderFile> = {}): OlderFile => ({
  ...BANK,
  env: { HABITS, POLL: String(seconds) },
  serve: { run: 'python3 -B habits.py', port: 'env:PORT' },
  worker: 'python3 -B habits.py work',
  database: { kind: 'postgres', env: 'DATABASE_URL', setup: 'psql {database.url} -f habits.sql' },
  services: { bank: { ...BANK.services.bank, ...(HABITS.includes('pings') && { routes: { 'GET /health': {} } }) } },
  actions: { pay: PAY },
  ...more,
});
