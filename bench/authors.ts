/** How soon a spec author gets each answer of `compare`, in seconds of processor time. It needs Linux. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { buildOfWorkingTree } from './support/builds.ts';

const TICKS_PER_SECOND = 100;
const { command } = buildOfWorkingTree();
const work = mkdtempSync(join(tmpdir(), 'bench-'));

/** `children`: of those that have ended. */
function secondsOf(pid: number | undefined): { readonly own: number; readonly children: number } {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(11, 15).map(Number);
  return { own: (user + system) / TICKS_PER_SECOND, children: (childUser + childSystem) / TICKS_PER_SECOND };
}

/** The seconds until each of these lines is printed, and then the seconds until the end. */
async function secondsUntil(
  lines: readonly RegExp[],
  example: string,
  exitCode: number,
  flags: readonly string[] = [],
): Promise<readonly number[]> {
  const before = secondsOf(process.pid).children;
  const words = ['compare', 'reference', resolve(`examples/drafts/${example}.ts`), ...flags];
  const child = spawn(process.execPath, [command, ...words], { cwd: work, stdio: ['ignore', 'pipe', 'ignore'] });
  const seconds: number[] = [];
  createInterface(child.stdout).on('line', (line) => {
    if (lines[seconds.length]?.test(line) !== true) return;
    const { own, children } = secondsOf(child.pid);
    seconds.push(own + children);
  });
  const [code] = await once(child, 'close');
  if (code !== exitCode || seconds.length < lines.length)
    throw new Error(`${words.join(' ')} has exited with ${code}, after ${seconds.length} of the expected lines`);
  return [...seconds, secondsOf(process.pid).children - before];
}

try {
  const [broken = 0, unsafeEnd = 0] = await secondsUntil([/^broken +Theorem 1 /], 'hold-escalation-releases', 1);
  process.stdout.write(
    `an unsafe change: Theorem 1 after ${broken.toFixed(1)} s, the end after ${unsafeEnd.toFixed(1)} s\n`,
  );
  const [withVectors = 0] = await secondsUntil([], 'hold-escalation-releases', 1, ['--vectors']);
  process.stdout.write(`--vectors adds ${(withVectors / unsafeEnd - 1).toFixed(2)} to that\n`);
  const [claims = 0, repairs = 0, end = 0] = await secondsUntil(
    [/^proved .*dishonest/, /^repairs /],
    'hold-escalation',
    0,
  );
  const forRepairs = repairs - claims;
  const share = (forRepairs / (end - forRepairs)).toFixed(2);
  process.stdout.write(
    `a safe change: the claims after ${claims.toFixed(1)} s, the end after ${end.toFixed(1)} s; the line on repairs adds ${share}\n`,
  );
} finally {
  rmSync(work, { recursive: true, force: true });
}
