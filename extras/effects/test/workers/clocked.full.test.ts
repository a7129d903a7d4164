/** Model-written programs that the clock once broke. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { failedIn, tester } from '../tested.ts';
import { BANK, PROGRAMS, shopOnFiles } from './files.ts';

const { tested, folder } = tester();

async function expectPass(file: OlderFile, only: string): Promise<void> {
  const { exitCode, text } = await tested(file, { only, jobs: 2 });
  expect(exitCode, text).toBe(0);
}

describe('under a clock', () => {
  const withoutKeys = { ...BANK, services: { bank: { env: 'BANK_URL' } } };
  const compiled = (name: string, ...flags: readonly string[]): string => {
    execFileSync('cc', ['-O2', ...flags, join(PROGRAMS, `${name}.c`), '-o', join(folder, name)]);
    return join(folder, name);
  };

  test('no step fires the watchdog of a healthy worker', () =>
    expectPass(shopOnFiles('right', 3, { clock: '2d' }), 'kill-before'));

  test("no sleeping thread takes the main thread's alarm", () =>
    expectPass({ ...withoutKeys, clock: '1m', run: 'python3 -B alarm.py' }, 'refused'));

  test('a fortified recv times out', async () => {
    const run = compiled('impatient', '-D_FORTIFY_SOURCE=2');
    const { result, text } = await tested(
      { ...withoutKeys, clock: '5m', run, without: ['kill-after'] },
      { only: 'time-passes' },
    );
    expect(failedIn(result), text).toContain('SAGA-DOUBLE.charge');
  });

  /** The program names a version of the symbol that only x86-64 has. */
  test.runIf(process.arch === 'x64')('a new file is new to a program that was built for an old glibc', () => {
    const run = `curl -sf -X POST $BANK_URL/charges && ${compiled('age')} {dir}/lock`;
    return expectPass({ ...withoutKeys, clock: '1h', run }, 'refused');
  });
});
