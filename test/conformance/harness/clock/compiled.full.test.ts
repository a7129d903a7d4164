/** The cache never gives a program a clock that misreads its C library. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { provideLibrary } from '../../../../conformance/harness/clock/compiled.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { folder } from '../../../bin/folder.ts';
import { KNOWN } from '../../../known.ts';

const shell = (command: string) => execFileSync('/bin/sh', ['-c', command], { encoding: 'utf8' }).trim();
const { PATH } = process.env;
let path: string;

beforeEach(() => {
  const made = folder();
  path = made.path;
  vi.stubEnv('XDG_CACHE_HOME', path);
  return made.remove;
});
afterEach(() => void vi.unstubAllEnvs());

const cache = () => join(path, 'composite-finality');

/** From now on, `cc` has the headers of a glibc that keeps the attributes of a condition in another field. */
function useOtherHeaders(): void {
  const bin = join(path, 'bin');
  mkdirSync(bin);
  const header = '#define _GNU_SOURCE\n#include <pthread.h>\n#define __wrefs __g1_orig_size\n';
  writeFileSync(join(path, 'other.h'), header);
  const compiler = `#!/bin/sh\nexec ${shell('command -v cc')} -include ${path}/other.h "$@"\n`;
  writeFileSync(join(bin, 'cc'), compiler, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}:${PATH}`);
}

test('a build is reused for the same C library, and not for another', KNOWN, () => {
  const library = join(path, 'clock.so');
  expect(provideLibrary(library)).toBeUndefined();
  const libc = /=> (\S*libc\.so\S*)/.exec(shell('ldd /bin/sh'))?.[1] ?? '';
  copyFileSync(libc, join(path, 'libc.so.6'));
  vi.stubEnv('LD_LIBRARY_PATH', path).stubEnv('PATH', path);
  expect(provideLibrary(library)).toBeUndefined();
  appendFileSync(join(path, 'libc.so.6'), 'an update');
  expect(provideLibrary(library)).toContain('cc was not found');
  vi.stubEnv('PATH', PATH);
  expect(provideLibrary(library)).toBeUndefined();
  expect(readdirSync(cache())).toHaveLength(2);
});

test('a clock that misreads the C library is not used, and is built anew if the cache has it', KNOWN, () => {
  useOtherHeaders();
  const misfit = new SharedClock(path);
  misfit.close();
  expect(misfit.whyNot).toContain('cannot read the condition variables of this C library');
  expect(existsSync(cache())).toBe(false);

  vi.stubEnv('PATH', PATH);
  provideLibrary(join(path, 'first.so'));
  const cached = join(cache(), readdirSync(cache())[0] ?? '');
  copyFileSync(misfit.environment.LD_PRELOAD, cached);
  expect(provideLibrary(join(path, 'second.so'))).toBeUndefined();
  const isMisfit = (file: string) => readFileSync(file).equals(readFileSync(misfit.environment.LD_PRELOAD));
  expect([isMisfit(join(path, 'second.so')), isMisfit(cached)]).toEqual([false, false]);
});
