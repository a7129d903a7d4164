import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { folder } from '../../../bin/folder.ts';

const { path, written, remove } = folder();
afterAll(remove);

const SERVERS = 12;
const urlOf = (file: string) => new URL(`../../../../conformance/io/launch/${file}`, import.meta.url);

test('many servers get their signal when the process exits, and Node prints no warning', async () => {
  const server = written('server.sh', `trap ': > stopped-$$; exit' TERM; sleep 60 & echo up; wait`);
  const program = written(
    'starts-servers.mjs',
    `import { Process } from '${urlOf('process.ts')}';
    import { stopAtExit } from '${urlOf('stop-at-exit.ts')}';
    for (let count = 0; count < ${SERVERS}; count++) {
      const server = new Process({ command: "sh '${server}'", kind: 'program', cwd: '${path}' });
      await server.ready(async () => server.output.stdout !== '', 30_000);
      stopAtExit(server, 'SIGTERM');
    }`,
  );
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', program], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
  const stopped = () => readdirSync(path).filter((name) => name.startsWith('stopped-'));
  await waitUntil(async () => stopped().length === SERVERS, 10_000);
  expect(stopped()).toHaveLength(SERVERS);
});
