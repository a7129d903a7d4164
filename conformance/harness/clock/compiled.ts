/** The library that gives a process the clock: compiled at its first use, and kept in the user's cache. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { excerpt } from '../../../model/excerpt.ts';
import { attempt } from '../../io/launch/tree.ts';
import { builtFile, IS_SOURCE, packaged } from '../../io/package-files.ts';

const FLAGS = ['-O2', '-shared', '-fPIC', '-Wl,-Bsymbolic', '-pthread', '-ldl', '-lrt'];

/** Puts it at `path`. Returns why that cannot be done, if so. */
export function provideLibrary(path: string): string | undefined {
  if (process.platform !== 'linux') return 'the clock needs Linux';
  const folder = IS_SOURCE ? packaged('conformance/harness/clock/library') : builtFile('clock');
  const sources = readdirSync(folder).map((name) => join(folder, name));
  const system = [process.arch, attempt(() => readFileSync('/etc/os-release')), ...FLAGS];
  const digest = createHash('sha256').update([...system, ...sources.map((each) => readFileSync(each))].join());
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  const cached = join(cache, 'composite-finality', `clock-${digest.digest('hex').slice(0, 16)}.so`);
  /** A crash of the machine can leave it empty. */
  if (attempt(() => statSync(cached).size > 0 && [copyFileSync(cached, path)])) return undefined;
  const { status, stderr, error } = spawnSync('cc', [
    '-o',
    path,
    ...sources.filter((each) => /c$/.test(each)),
    ...FLAGS,
  ]);
  if (error !== undefined) return 'the clock needs a C compiler, and cc was not found: install gcc and libc6-dev';
  if (status !== 0)
    return `cc could not compile the clock, which needs the headers of glibc 2.30 or later: ${excerpt(/error.*/.exec(String(stderr))?.[0] ?? String(stderr))}`;
  attempt(() => {
    mkdirSync(dirname(cached), { recursive: true, mode: 0o700 });
    copyFileSync(path, `${cached}.${process.pid}`);
    renameSync(`${cached}.${process.pid}`, cached);
  });
  return undefined;
}
