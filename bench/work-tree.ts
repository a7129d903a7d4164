/**
 * `npm run bench -- work-tree [FILES]` compares the digest of a repository's code with `git status`, in a repository of 50,000 files.
 * It measures processor time, with that of git, and needs Linux.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { changesBetween, repositoryStateAt } from '../runs/fingerprints/work-tree.ts';

const FILES = Number(process.argv[2] ?? 50_000);
const FOLDERS = 1_000;
const REPEATS = 10;
const MS_PER_TICK = 10;

const root = mkdtempSync(join(tmpdir(), 'bench-work-tree-'));
const SETTINGS = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.invalid', '-c', 'gc.auto=0'];
const git = (...args: readonly string[]): Buffer => execFileSync('git', [...SETTINGS, ...args], { cwd: root });

function write(count: number, name: string, text: string): void {
  for (let index = 0; index < count; index++) {
    const folder = join(root, `package-${index % FOLDERS}`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${name}-${index}.ts`), `// ${text}\n`.repeat(100));
  }
}

async function commit(): Promise<void> {
  /** git reads a file again at every call if it is no older than the index. */
  await setTimeout(1_100);
  git('add', '-A');
  git('commit', '-qm', 'change');
}

/** User and system time, of this process and of the children that have ended. */
function processorMs(): number {
  const ticks = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(11, 15);
  return MS_PER_TICK * ticks.reduce((sum, each) => sum + Number(each), 0);
}

function msOf(work: () => unknown): number {
  work();
  const before = processorMs();
  for (let repeat = 0; repeat < REPEATS; repeat++) work();
  return (processorMs() - before) / REPEATS;
}

function measure(name: string, work: () => unknown): void {
  const [status, ours] = [msOf(() => git('status')), msOf(work)];
  process.stdout.write(`${name}: ${ours} ms, git status ${status} ms, ratio ${(ours / status).toFixed(2)}\n`);
}

try {
  git('init', '-q');
  write(FILES, 'source', 'first');
  await commit();
  const first = repositoryStateAt(root);
  if (first === undefined) throw new Error('git cannot read the repository');
  measure('the digest of a clean checkout', () => repositoryStateAt(root));
  write(200, 'source', 'second');
  write(200, 'new', 'second');
  measure('the digest with 400 edited or new files', () => repositoryStateAt(root));
  await commit();
  measure('the digest, and its comparison with another commit', () =>
    changesBetween(root, first, repositoryStateAt(root) ?? first),
  );
} finally {
  rmSync(root, { recursive: true, force: true });
}
