/** What a search leaves on the machine if it is killed, or if the program has made its folder read-only. */
import { spawn, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { script, tester } from './tested.ts';

const { folder, written } = tester();

/** Arguments of Node that run the lines with `name` imported from a module of the product. */
const running = (name: string, module: string, lines: string): string[] => [
  '--import',
  import.meta.resolve('tsx'),
  '--input-type=module',
  '-e',
  `import { ${name} } from '${new URL(`../../../${module}`, import.meta.url)}'; ${lines}`,
];

it('a harness that is killed leaves neither its folder nor the processes of an uncontained program', async () => {
  const [pids, dirs] = [join(folder, 'pids'), join(folder, 'dirs')];
  const file = written(
    script(`echo $HOME > ${dirs}; setsid env -i /bin/sleep 60 & echo $! $$ > ${pids}; sleep infinity`),
  );
  const lines = `await testEffects('${file}', { contain: false, yesSandbox: true })`;
  const harness = spawn(process.execPath, running('testEffects', 'extras/effects/library/test-effects.ts', lines), {
    cwd: folder,
  });
  const read = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8').trim() : '');
  await expect.poll(() => read(pids), { timeout: 120_000 }).toMatch(/^\d+ \d+$/);
  const alive = () =>
    read(pids)
      .split(' ')
      .filter((pid) => /\) [^Z] /.test(read(`/proc/${pid}/stat`)));
  expect(alive()).toHaveLength(2);
  harness.kill('SIGKILL');
  await expect
    .poll(() => [alive(), existsSync(join(read(dirs), '..', '..'))], { timeout: 30_000 })
    .toEqual([[], false]);
});

it('a read-only folder is removed, also by a user who is not root', () => {
  const home = join(folder, 'home');
  mkdirSync(home);
  chmodSync(home, 0o777);
  chmodSync(folder, 0o755);
  const lines = `import fs from 'node:fs';
    if (process.getuid() === 0) process.setuid(65534);
    fs.mkdirSync('run/cache/module', { recursive: true });
    fs.chmodSync('run/cache', 0o555);
    removeFolder('run');`;
  const janitor = running('removeFolder', 'conformance/io/launch/janitor.ts', lines);
  const { status, stderr } = spawnSync(process.execPath, janitor, { cwd: home, encoding: 'utf8' });
  expect([status, readdirSync(home)], stderr).toEqual([0, []]);
});
