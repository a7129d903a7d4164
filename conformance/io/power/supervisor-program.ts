/**
 * Provides the executable of the supervisor, the C program in `supervisor/`. It is compiled at its first use, kept in the user's cache, and run once on an
 * empty command, since a kernel or a container may refuse its seccomp filter.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { release, tmpdir } from 'node:os';
import { join } from 'node:path';
import { excerpt } from '../../../model/excerpt.ts';
import { provideBuild } from '../c-build.ts';
import { folderUntilExit } from '../launch/janitor.ts';
import { builtFile, IS_SOURCE, pathInPackage } from '../package-files.ts';

export type Supervisor = { readonly path: string } | { readonly whyNot: string };

const FLAGS = ['-O2'];
const TRIAL_MS = 30_000;

let provided: Supervisor | undefined;

/** Returns the supervisor's path, or why it cannot run. The result is computed once for each process of the harness. */
export function supervisorProgram(): Supervisor {
  provided ??= provide();
  return provided;
}

function provide(): Supervisor {
  if (process.platform !== 'linux') return { whyNot: `it needs Linux, and this system is ${process.platform}` };
  /** Any user may run it from there, which the cache does not allow. */
  const folder = folderUntilExit('finality-supervisor-');
  chmodSync(folder, 0o711);
  const path = join(folder, 'supervisor');
  const whyNot = compileTo(path) ?? whyItFails(path);
  return whyNot === undefined ? { path } : { whyNot };
}

/** Compiles the supervisor to `path`. Returns the reason if that fails. */
function compileTo(path: string): string | undefined {
  const folder = IS_SOURCE ? pathInPackage('conformance/io/power/supervisor') : builtFile('supervisor');
  const problem = provideBuild({ fileName: (digest) => `supervisor-${digest}`, folder, flags: FLAGS }, path);
  if (problem?.kind === 'does not compile') return `cc could not compile the supervisor: ${problem.error}`;
  return problem && 'it needs a C compiler, and cc was not found: install gcc and libc6-dev';
}

/** Runs an empty command under the supervisor. Returns the reason if that fails. */
function whyItFails(path: string): string | undefined {
  const { status, stderr, error } = spawnSync(path, ['/bin/sh', '-c', ':'], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: TRIAL_MS,
  });
  if (status === 0) return undefined;
  if (error !== undefined) return `the supervisor cannot be run in ${tmpdir()} (${error.message}): set TMPDIR`;
  const errorOutput = excerpt(stderr.trim());
  if (stderr.startsWith('seccomp: Invalid argument'))
    return `it needs Linux 5.19 or later with seccomp, and this is ${release()} (${errorOutput})`;
  return `this system does not allow the supervisor's seccomp filter, as some containers do not (${errorOutput})`;
}
