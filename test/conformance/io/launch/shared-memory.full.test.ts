/** A PostgreSQL that is killed cannot give back its segment of shared memory, so whoever kills it must. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { folder } from '../../../bin/folder.ts';

const { written, remove } = folder();
afterAll(remove);

const urlOf = (file: string) => new URL(`../../../../conformance/${file}`, import.meta.url);

/** The seventh line of the server's file has the key and the id of the segment. */
const program = written(
  'starts-postgres.mjs',
  `import { globSync, readFileSync } from 'node:fs';
  import { DatabaseServer } from '${urlOf('harness/stores/server.ts')}';
  import { ServerSite } from '${urlOf('hooks/stores/server-site.ts')}';
  const site = new ServerSite({ hasClock: false });
  await new DatabaseServer({ kind: 'postgres' }, site.folder).account();
  process.on('SIGTERM', () => (site.end(), process.exit()));
  console.log(readFileSync(globSync(site.folder + '/**/postmaster.pid')[0], 'utf8').split('\\n')[6]);`,
);

test.each([
  ['the harness ends it', 'SIGTERM'],
  ['the harness dies of Ctrl-C', 'SIGINT'],
] as const)('no shared memory stays if %s', async (_, signal) => {
  const child = spawn(process.execPath, ['--import', 'tsx', program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const row = new RegExp(
    `^ *${String(await once(child.stdout, 'data'))
      .trim()
      .replace(/ +/, ' +')} `,
    'm',
  );
  const isThere = (): boolean => row.test(readFileSync('/proc/sysvipc/shm', 'utf8'));
  expect(isThere()).toBe(true);
  child.kill(signal);
  await waitUntil(async () => !isThere(), 30_000);
  expect(isThere()).toBe(false);
});
