/** While one call of a key waits for a lock, the other sends its requests. Nothing in a request says which call has sent it. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { searchTest } from '../../../search.ts';
import { PROGRAMS, testFile } from '../run.ts';

const { createHooks } = await import(join(PROGRAMS, 'serialized.mjs'));
const hold = {
  at: 'bank',
  prepare: 'POST /holds',
  commit: 'POST /holds/:id/capture',
  abort: 'POST /holds/:id/void',
  read: 'GET /holds/:id',
};

describe.each(['postgres', 'mysql', 'redis'] as const)('hooks that take turns by a lock in %s', (kind) => {
  const services = {
    hooks: { run: 'stdio:node over-stdio.mjs ./serialized.mjs' },
    db: { kind, env: 'DATABASE_URL' },
    bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' },
  };
  const runs = {
    'the test provider': (options: object) => runConformance('hooks', createHooks, { database: { kind }, ...options }),
    'a mock': (options: object) => testFile({ version: 3, services, effects: { hold } }, options),
  };

  for (const [provider, run] of Object.entries(runs)) {
    test(`pass at ${provider}`, KNOWN, async () => {
      expect((await run({ cases: ['hooks-post-statements'] })).text).toContain('held: 1 passed');
    });
    searchTest(`pass the default run at ${provider}`, async () => {
      const { ok, text } = await run({});
      expect(ok, text).toBe(true);
    });
  }
});
