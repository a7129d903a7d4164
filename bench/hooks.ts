/**
 * `npm run bench -- hooks`: the default run on the hooks in Go and in Python, and on the whole sink in Python. Then the cost of
 * `--power-loss`. Needs GNU time.
 */
import { execSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { folder } from '../test/bin/folder.ts';
import { COMMAND } from '../test/command.ts';

const LEDGER = fileURLToPath(new URL('../test/conformance/harness/power/programs/ledger.py', import.meta.url));
const { path, finality, remove } = folder();
for (const words of ['hooks go', 'hooks python', 'python']) finality(['init', ...words.split(' ')]);
execSync('go build -o hooks hooks.go', { cwd: path });

function secondsOf(target: string, ...options: readonly string[]): number {
  const timed = ['-f', '%e %U %S', '-o', 'times', process.execPath, ...COMMAND, 'test', 'sink', target, ...options];
  const { status, stdout, error } = spawnSync('/usr/bin/time', timed, { cwd: path, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${target}: ${error?.message ?? stdout}`);
  const [wall = 0, user = 0, system = 0] = readFileSync(join(path, 'times'), 'utf8').split(' ').map(Number);
  const processor = (user + system).toFixed(1);
  process.stdout.write(
    `${[target, ...options].join(' ')}: ${wall} s, ${processor} s of processor time, load ${loadavg()[0]?.toFixed(1)}\n`,
  );
  return wall;
}

try {
  secondsOf('hooks:./hooks');
  const share = secondsOf('hooks:python3 hooks.py') / secondsOf('stdio:python3 sink.py');
  process.stdout.write(`the hooks in Python take ${share.toFixed(2)} of the time of the sink in Python\n`);
  /** The starters of hooks keep no state, so these are hooks with books of their own. */
  for (const way of ['rename-file-folder', 'sqlite-wal-full']) {
    const target = `hooks:stdio:python3 ${LEDGER} ${way}`;
    const ratio = secondsOf(target, '--power-loss') / secondsOf(target);
    process.stdout.write(`with --power-loss, ${way} takes ${ratio.toFixed(2)} of the time\n`);
  }
} finally {
  remove();
}
