/**
 * Compiles the C programs that put a process on the virtual clock: the preloaded library (`library/`) and the launcher (`launcher/`). `SharedClock` asks for
 * both. `provideBuild` compiles each at its first use, keeps it in the user's cache, and returns undefined on success. `IS_SOURCE` is true in a clone of the
 * repository, and false in the built package.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { provideBuild } from '../../io/c-build.ts';
import { builtFile, IS_SOURCE, pathInPackage } from '../../io/package-files.ts';
import { UNLAUNCHED_NAMES } from './executables.ts';

const COMMON_FLAGS = ['-O2', `-DUNLAUNCHED_NAMES="/${UNLAUNCHED_NAMES.join('/')}/"`];
const FLAGS = [...COMMON_FLAGS, '-shared', '-fPIC', '-Wl,-Bsymbolic', '-pthread', '-ldl', '-lrt'];
const VDSO_FLAGS = [
  ...['-O2', '-s', '-shared', '-fPIC', '-nostdlib', '-fno-stack-protector', '-fno-asynchronous-unwind-tables'],
  '-Wl,-T,vdso.lds,--hash-style=both,--build-id=none,-soname=linux-vdso.so.1',
];

const librarySources = (): string =>
  IS_SOURCE ? pathInPackage('conformance/harness/clock/library') : builtFile('clock');
const launcherSources = (): string =>
  IS_SOURCE ? pathInPackage('conformance/harness/clock/launcher') : builtFile('launcher');

/** Whether the compiled library can read the condition variables of the installed glibc. The variable makes it run `check_conditions` of `library/locks.c`. */
function fits(path: string): boolean {
  const env = { LD_PRELOAD: path, FINALITY_CHECK_CONDITIONS: '1' };
  return spawnSync('/bin/sh', ['-c', ':'], { env }).status === 0;
}

/** Puts the compiled library at `path`. Returns undefined on success, and otherwise the reason for the failure. */
export function provideLibrary(path: string): string | undefined {
  if (process.platform !== 'linux') return 'the clock needs Linux';
  const folder = librarySources();
  const problem = provideBuild({ fileName: (digest) => `clock-${digest}.so`, folder, flags: FLAGS, fits }, path);
  switch (problem?.kind) {
    case undefined:
      return undefined;
    case 'no compiler':
      return 'the clock needs a C compiler, and cc was not found: install gcc and libc6-dev';
    case 'does not compile':
      return `cc could not compile the clock, which needs the headers of glibc 2.30 or later: ${problem.error}`;
    case 'does not fit':
      return 'the clock cannot read the condition variables of this C library: check that cc uses the headers of the installed glibc';
  }
}

/** Puts the launcher and its vDSO at these paths. On a failure, it returns the reason and leaves no file at `path`, so the library finds no launcher. */
export function provideLauncher(path: string, vdsoPath: string): string | undefined {
  if (process.arch !== 'x64')
    return `the launcher for such a program needs x86-64, and this machine is ${process.arch}`;
  const [folder, vdso, library] = [launcherSources(), join(launcherSources(), 'vdso'), librarySources()];
  const problem =
    provideBuild(
      { fileName: (digest) => `vdso-${digest}.so`, folder: vdso, includes: [library], flags: VDSO_FLAGS },
      vdsoPath,
    ) ??
    provideBuild(
      { fileName: (digest) => `launcher-${digest}`, folder, includes: [library, vdso], flags: COMMON_FLAGS },
      path,
    );
  if (problem === undefined) {
    for (const each of [path, vdsoPath]) chmodSync(each, 0o755);
    return undefined;
  }
  rmSync(path, { force: true });
  return `the launcher for such a program could not be compiled: ${'error' in problem ? problem.error : 'cc was not found'}`;
}
