/** However a process with a run ends, its folder and its programs end too, and the process ends as it would without the run. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { readProcFile, signalIgnoringErrors } from '../../conformance/io/launch/tree.ts';

const source = (path: string) => new URL(`../../${path}`, import.meta.url);
const PATIENT = { timeout: 60_000 };

/** A process with a run, whose program has started a daemon. `before` is a shell command, and `own` is code of the user. */
async function running({ before = '', own = '' }) {
  const script = `
    import { Process } from '${source('conformance/io/launch/process.ts')}';
    import { TemporaryRunFolder } from '${source('runs/scratch.ts')}';
    ${own}
    const dataDir = new TemporaryRunFolder().folder();
    const command = "setsid sh -c 'echo $$; exec sleep 600' & exec sleep 600";
    new Process({ command, kind: 'program', dataDir, printed: (pid) => console.log(JSON.stringify([dataDir, Number(pid)])) });`;
  const node = [process.execPath, '--import=tsx', '--input-type=module', '-e', script];
  const child = spawn('/bin/sh', ['-c', `${before}\nexec "$0" "$@"`, ...node], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const lines = createInterface(child.stdout);
  const [dataDir, daemon] = JSON.parse((await once(lines, 'line'))[0]);
  const isDaemonAlive = () => /\(sleep\) [^Z] /.test(readProcFile(`${daemon}/stat`));
  onTestFinished(() => {
    child.kill('SIGKILL');
    if (isDaemonAlive()) signalIgnoringErrors(daemon, 'SIGKILL');
  });
  const leftovers = () => ({ folder: existsSync(dirname(dataDir)), daemon: isDaemonAlive() });
  await expect.poll(leftovers, PATIENT).toEqual({ folder: true, daemon: true });
  const expectNoLeftovers = () => expect.poll(leftovers, PATIENT).toEqual({ folder: false, daemon: false });
  return { child, lines, leftovers, expectNoLeftovers };
}

test.each([
  ['SIGINT', ''],
  ['SIGTERM', ''],
  ['SIGTERM', 'ulimit -m 8000000'],
] as const)('%s still ends the process, and nothing is left %s', async (name, before) => {
  const { child, expectNoLeftovers } = await running({ before });
  child.kill(name);
  expect(await once(child, 'exit')).toEqual([null, name]);
  await expectNoLeftovers();
});

test("the user's listener decides whether the process ends, also under a hard limit on resident memory", async () => {
  const own = `
    process.on('SIGINT', () => console.log(process.listenerCount('SIGINT')));
    process.on('SIGTERM', () => process.exit(7));`;
  const { child, lines, leftovers, expectNoLeftovers } = await running({ before: 'ulimit -m 8000000', own });
  child.kill('SIGINT');
  expect(await once(lines, 'line')).toEqual(['1']);
  expect(leftovers()).toEqual({ folder: true, daemon: true });
  child.kill('SIGTERM');
  expect(await once(child, 'exit')).toEqual([7, null]);
  await expectNoLeftovers();
});
