/**
 * `npm run bench -- demo [coordinator] [node] [postgres] [etcd]`: the time of `finality test coordinator builtin:reference`,
 * and of the demonstration's one command. Needs GNU time.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';

const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : ['coordinator', 'node', 'postgres', 'etcd']) {
  const folder = mkdtempSync(join(tmpdir(), 'finality-demo-'));
  const times = join(folder, 'times');
  const args =
    name === 'coordinator'
      ? ['package/finality.ts', 'test', name, 'builtin:reference', '--events', join(folder, 'record')]
      : ['examples/demo/run.ts', name, folder];
  const timed = ['-f', '%e %U %S', '-o', times, process.execPath, '--import', 'tsx', ...args];
  const { status, stdout, stderr, error } = spawnSync('/usr/bin/time', timed, { encoding: 'utf8' });
  if (status === 0) {
    const [wall = 0, user = 0, system = 0] = readFileSync(times, 'utf8').split(' ').map(Number);
    const processor = (user + system).toFixed(1);
    process.stdout.write(`${name}: ${wall} s, ${processor} s of processor time, load ${loadavg()[0]?.toFixed(1)}\n`);
  } else {
    process.stdout.write(`${name}: ${error?.message ?? stdout + stderr}\n`);
    process.exitCode = 1;
  }
  rmSync(folder, { recursive: true });
}
