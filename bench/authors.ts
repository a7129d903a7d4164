/**
 * How soon a spec author gets an answer, beside release 0.7.0, in seconds of processor time. It needs Linux.
 * An argument names a checkout of that release which is installed and built already.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { buildOfCommit, buildOfWorkingTree, type Side } from './support/builds.ts';

const RELEASE = '57b791fc';
const TICKS_PER_SECOND = 100;
const DRAFT = resolve('examples/drafts/hold-escalation-releases.ts');
const work = mkdtempSync(join(tmpdir(), 'bench-'));

/** `children`: of those that have ended. */
function secondsOf(pid: number | undefined): { readonly own: number; readonly children: number } {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(11, 15).map(Number);
  return { own: (user + system) / TICKS_PER_SECOND, children: (childUser + childSystem) / TICKS_PER_SECOND };
}

/** `answer`: until the line that Theorem 1 is broken. */
async function measured(
  { command }: Side,
  words: readonly string[],
  exitCode: number,
): Promise<Record<'answer' | 'end', number>> {
  const before = secondsOf(process.pid).children;
  const child = spawn(process.execPath, [command, ...words], { cwd: work, stdio: ['ignore', 'pipe', 'ignore'] });
  let answer: number | undefined;
  createInterface(child.stdout).on('line', (line) => {
    if (!/^broken +Theorem 1 /.test(line)) return;
    const { own, children } = secondsOf(child.pid);
    answer = own + children;
  });
  const [code] = await once(child, 'close');
  if (code !== exitCode) throw new Error(`${command} ${words.join(' ')} has exited with ${code}`);
  const end = secondsOf(process.pid).children - before;
  return { answer: answer ?? end, end };
}

function report(what: string, release: number, now: number): void {
  process.stdout.write(
    `${what.padEnd(36)}${release.toFixed(1)} s, now ${now.toFixed(1)} s, ratio ${(now / release).toFixed(2)}\n`,
  );
}

try {
  const [release, now] = [buildOfCommit(RELEASE, work, process.argv[2]), buildOfWorkingTree()];
  const compare = ['compare', 'reference', DRAFT];
  const [before, after] = [await measured(release, compare, 1), await measured(now, compare, 1)];
  report('compare: Theorem 1 is broken', before.end, after.answer);
  report('compare: the end', before.end, after.end);
  const others = {
    'verify --children 1 --allow none': ['verify', '--children', '1', '--allow', 'none'],
    'reading the draft': ['draft', 'show', DRAFT, '--chart', 'log'],
  };
  for (const [what, words] of Object.entries(others))
    report(what, (await measured(release, words, 0)).end, (await measured(now, words, 0)).end);
} finally {
  rmSync(work, { recursive: true, force: true });
}
