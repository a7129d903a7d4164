/** The supervisor as a program: compiled at its first use, kept in the user's cache, and tried before it is trusted. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { homedir, release, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { excerpt } from '../../../model/excerpt.ts';
import { attempt } from '../launch/tree.ts';
import { builtFile, IS_SOURCE, packaged } from '../package-files.ts';
import { realProcess } from '../real-process.ts';

export type Supervisor = { readonly path: string } | { readonly whyNot: string };

const FLAGS = ['-O2'];
const TRIAL_MS = 30_000;

let provided: Supervisor | undefined;

/** The same for the life of this process. */
export function supervisorProgram(): Supervisor {
  provided ??= provide();
  return provided;
}

function provide(): Supervisor {
  if (process.platform !== 'linux') return { whyNot: `it needs Linux, and this system is ${process.platform}` };
  /** Any user may run it from there, which the cache does not allow. */
  const folder = mkdtempSync(join(tmpdir(), 'finality-supervisor-'));
  realProcess.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  chmodSync(folder, 0o711);
  const path = join(folder, 'supervisor');
  const whyNot = compileTo(path) ?? whyItFails(path);
  return whyNot === undefined ? { path } : { whyNot };
}

/** Returns why that cannot be done, if so. */
function compileTo(path: string): string | undefined {
  const folder = IS_SOURCE ? packaged('conformance/io/power/supervisor') : builtFile('supervisor');
  const sources = readdirSync(folder).flatMap((name) => (/\.[ch]$/.test(name) ? [join(folder, name)] : []));
  const system = [process.arch, attempt(() => readFileSync('/etc/os-release')), ...FLAGS];
  const digest = createHash('sha256').update([...system, ...sources.map((each) => readFileSync(each))].join());
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  const cached = join(cache, 'composite-finality', `supervisor-${digest.digest('hex').slice(0, 16)}`);
  /** A crash of the machine can leave it empty. */
  if (attempt(() => statSync(cached).size > 0 && [copyFileSync(cached, path)])) return undefined;
  const units = sources.filter((each) => each.endsWith('.c'));
  const { status, stderr, error } = spawnSync('cc', ['-o', path, ...units, ...FLAGS], { encoding: 'utf8' });
  if (error !== undefined) return 'it needs a C compiler, and cc was not found: install gcc and libc6-dev';
  if (status !== 0) return `cc could not compile the supervisor: ${excerpt(/error.*/.exec(stderr)?.[0] ?? stderr)}`;
  attempt(() => {
    mkdirSync(dirname(cached), { recursive: true, mode: 0o700 });
    copyFileSync(path, `${cached}.${process.pid}`);
    renameSync(`${cached}.${process.pid}`, cached);
  });
  return undefined;
}

/** Runs a command that writes nothing. */
function whyItFails(path: string): string | undefined {
  const { status, stderr, error } = spawnSync(path, ['/bin/sh', '-c', ':'], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: TRIAL_MS,
  });
  if (status === 0) return undefined;
  if (error !== undefined) return `the supervisor cannot be run in ${tmpdir()} (${error.message}): set TMPDIR`;
  const said = excerpt(stderr.trim());
  if (stderr.startsWith('seccomp: Invalid argument'))
    return `it needs Linux 5.19 or later with seccomp, and this is ${release()} (${said})`;
  return `this system does not allow the supervisor's seccomp filter, as some containers do not (${said})`;
}
