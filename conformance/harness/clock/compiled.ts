/** The library that gives a process the clock: compiled at its first use, and checked against the C library before each use. */
import { spawnSync } from 'node:child_process';
import { provideBuild } from '../../io/c-build.ts';
import { builtFile, IS_SOURCE, packaged } from '../../io/package-files.ts';

const FLAGS = ['-O2', '-shared', '-fPIC', '-Wl,-Bsymbolic', '-pthread', '-ldl', '-lrt'];

/** Runs `check_conditions` of `library/locks.c`. */
function fits(path: string): boolean {
  const env = { LD_PRELOAD: path, FINALITY_CHECK_CONDITIONS: '1' };
  return spawnSync('/bin/sh', ['-c', ':'], { env }).status === 0;
}

/** Puts it at `path`. Returns why that cannot be done, if so. */
export function provideLibrary(path: string): string | undefined {
  if (process.platform !== 'linux') return 'the clock needs Linux';
  const folder = IS_SOURCE ? packaged('conformance/harness/clock/library') : builtFile('clock');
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
