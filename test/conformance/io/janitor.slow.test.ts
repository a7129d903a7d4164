import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { waitUntil } from '../../../conformance/io/clock.ts';
import { readProcFile } from '../../../conformance/io/launch/tree.ts';
import { folder } from '../../bin/folder.ts';

const { path, remove } = folder();
afterAll(remove);

const source = (name: string): string => JSON.stringify(new URL(`../../../conformance/io/${name}`, import.meta.url));

test('a killed harness leaves neither a server without a tag, as off Linux, nor the folder of the supervisor', async () => {
  const search = join(path, 'search');
  mkdirSync(join(search, 'site'), { recursive: true });
  const script = `import { announceTag, startJanitor } from ${source('launch/janitor.ts')};
    import { Process } from ${source('launch/process.ts')};
    import { supervisorProgram } from ${source('power/supervisor-program.ts')};
    supervisorProgram();
    startJanitor(process.argv[1]);
    Object.defineProperty(process, 'platform', { value: 'darwin' });
    const server = new Process({ command: 'sleep 600', kind: 'program', tag: announceTag(process.argv[1] + '/site') });
    console.log(server.child.pid);`;
  const harness = spawn(process.execPath, ['--input-type=module', '-e', script, search], {
    env: { ...process.env, TMPDIR: path },
  });
  const server = Number(await once(harness.stdout, 'data'));
  const isRunning = () => /\) [RSD] /.test(readProcFile(`${server}/stat`));
  expect([isRunning(), readdirSync(path).length]).toEqual([true, 2]);
  harness.kill('SIGKILL');
  await waitUntil(async () => !isRunning() && readdirSync(path).length === 0, 60_000);
  expect([isRunning(), readdirSync(path)]).toEqual([false, []]);
});
