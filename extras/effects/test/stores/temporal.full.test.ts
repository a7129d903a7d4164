/** A right workflow on Temporal, with the file that the manual gives for it. Its connections to the engine are cut. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { searchTest } from '../../../../test/search.ts';
import { ENGINES, withTemporalSdk } from '../../../sagas/test/conformance/engine-servers.ts';
import { CAN_CONTAIN, tester } from '../tested.ts';
import { BASE } from './files.ts';

const { tested, folder } = tester();
symlinkSync(join(withTemporalSdk(), 'node_modules'), join(folder, 'node_modules'));
for (const name of ['temporal.mjs', 'workflow.mjs']) copyFileSync(join(BASE.cwd, name), join(folder, name));
execFileSync('node', ['temporal.mjs', 'bundle'], { cwd: folder, stdio: 'ignore' });
const { env, stop } = await ENGINES.temporal();
afterAll(stop);

const FILE = {
  ...BASE,
  cwd: folder,
  worker: 'node temporal.mjs work',
  run: 'node temporal.mjs start {order}',
  env: { ...env, TASK_QUEUE: '{order}' },
  allow: [Number(env.TEMPORAL_ADDRESS?.split(':')[1])],
  limits: { runMs: 120_000 },
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
};

test.skipIf(!CAN_CONTAIN)('passes if a message to the engine is lost', async () => {
  const { exitCode, result, text } = await tested(FILE, { only: 'request-lost' });
  expect(exitCode, text).toBe(0);
  expect(result.unseen?.join()).not.toContain('none was injected');
});

searchTest('passes all single faults', async () => {
  const { exitCode, text } = await tested(FILE);
  expect(exitCode, text).toBe(0);
});
