/**
 * Compiles the parts of the harness that are shipped as C source: the library that fakes a program's clock, the program that launches a command with it, and
 * the supervisor, which intercepts a command's system calls. `provideBuild` runs `cc` once, and keeps the result in the user's cache under a digest of the
 * sources, the flags and the system.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { excerpt } from '../../model/excerpt.ts';
import { undefinedIfThrows } from './launch/tree.ts';

export interface CBuild {
  /** Returns the name of the build's file in the cache. */
  fileName(digest: string): string;
  /** The folder of its sources. */
  readonly folder: string;
  /** Further folders, whose headers the sources include. */
  readonly includes?: readonly string[];
  /** The flags for `cc`, which runs in `folder`. */
  readonly flags: readonly string[];
  /** Whether the build at this path works with the C library of this machine. A build that does not is neither kept nor reused. */
  fits?(path: string): boolean;
}

export type BuildProblem =
  { readonly kind: 'no compiler' | 'does not fit' } | { readonly kind: 'does not compile'; readonly error: string };

/** The bytes of the C library that a program gets if it starts now. An update can change its private structures, and keep its version. */
function cLibrary(): Buffer | undefined {
  const env = { ...process.env, LD_TRACE_LOADED_OBJECTS: '1' };
  const loaded = spawnSync('/bin/sh', ['-c', ':'], { env, encoding: 'utf8' }).stdout ?? '';
  const path = /libc\.so\S* => (.+) \(0x/.exec(loaded)?.[1];
  return path === undefined ? undefined : undefinedIfThrows(() => readFileSync(path));
}

function pathInCache({ fileName, flags, fits }: CBuild, sources: readonly string[]): string {
  const system = [process.arch, undefinedIfThrows(() => readFileSync('/etc/os-release')), fits && cLibrary()];
  const hash = createHash('sha256');
  for (const part of [...system, ...flags, ...sources.map((each) => readFileSync(each))]) hash.update(part ?? '');
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  return join(cache, 'composite-finality', fileName(hash.digest('hex').slice(0, 16)));
}

const filesIn = (folder: string, pattern: RegExp): readonly string[] =>
  readdirSync(folder).flatMap((name) => (pattern.test(name) ? [join(folder, name)] : []));

/** Copies or compiles the build to `path`. Returns undefined on success, and otherwise the problem. */
export function provideBuild(build: CBuild, path: string): BuildProblem | undefined {
  const { folder, includes = [], flags, fits = () => true } = build;
  const sources = [...filesIn(folder, /\.(c|h|lds)$/), ...includes.flatMap((each) => filesIn(each, /\.h$/))];
  const cached = pathInCache(build, sources);
  /** A crash of the machine can leave the file empty. */
  const isCopied = undefinedIfThrows(() => {
    if (statSync(cached).size === 0) return false;
    copyFileSync(cached, path);
    return true;
  });
  if (isCopied && fits(path)) return undefined;
  const units = sources.filter((each) => each.endsWith('.c'));
  const words = ['-o', resolve(path), ...includes.map((each) => `-I${each}`), ...units, ...flags];
  const { status, stderr, error } = spawnSync('cc', words, { cwd: folder, encoding: 'utf8' });
  if (error !== undefined) return { kind: 'no compiler' };
  if (status !== 0) return { kind: 'does not compile', error: excerpt(/error.*/.exec(stderr)?.[0] ?? stderr) };
  if (!fits(path)) return { kind: 'does not fit' };
  undefinedIfThrows(() => {
    mkdirSync(dirname(cached), { recursive: true, mode: 0o700 });
    copyFileSync(path, `${cached}.${process.pid}`);
    renameSync(`${cached}.${process.pid}`, cached);
  });
  return undefined;
}
