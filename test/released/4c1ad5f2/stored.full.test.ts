/** What is new in the files of 4c1ad5f2. package/test/released/stored.slow.test.ts opens its records, its shards and its policies. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { unpack } from '../stored.ts';

const { path, finality, remove } = folder();
unpack('4c1ad5f2', path);
/** The stored hooks import libsql. */
symlinkSync(resolve('node_modules'), join(path, 'node_modules'));
afterAll(remove);

test.each([
  ['report records', 0, '4 of 4 runs held'],
  ['gate records --policy policy.json', 2, 'is of finality 0.12.0'],
  ['gate broken --policy policy-broken.json --baseline baseline.json', 2, 'is of finality 0.12.0'],
  ['replay failures/T1-4b67739f7f.json', 1, 'STILL FAILS'],
  ['replay failures/majority-25b368ca51.json --draft documents/quorum-log-volatile.ts', 1, 'STILL FAILS'],
  ['test sink hooks:module:documents/late-hold.ts --schedule failures/hooks-d6950ffb79.json', 1, 'HOOK-RELEASE'],
  ['test sink builtin:reference+releasesByTimer --schedule failures/sink-e6c787807e.json', 1, 'CONTRACT-STATES'],
  ['test effects documents/shop/shop.effects.json --schedule failures/SAGA-DOUBLE-e464bd32e7.json', 1, 'SAGA-DOUBLE'],
])('%s gives its result', (line, exitCode, seen) => {
  const { code, out, err } = finality(line.split(' '));
  expect([code, (out + err).replace(/\s+/g, ' ')]).toEqual([exitCode, expect.stringContaining(seen)]);
});

test('the independent checker proves the claims from the stored tables', () => {
  const checker = ['checker/main.ts', join(path, 'tables.json')];
  const { status, stdout } = spawnSync(process.execPath, checker, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, expect.stringContaining('T1: proved')]);
});

/** The stored baseline knows its bug by the test file and the suite, so this is the test that has stored it. */
const KNOWN_TEST = `import { describeConformance } from ${JSON.stringify(resolve('index.ts'))};
import { describe, it } from 'node:test';
import { createHooks } from '../documents/late-hold.ts';
describeConformance('hooks', createHooks, { describe, it, cases: ['hooks-overtaking'], store: true, sources: ['documents/late-hold.ts'] });`;

test('the policy and the baseline accept the known bug of hooks in a run of this release', () => {
  /** The replays above have left the records of their failures. */
  rmSync(join(path, '.finality'), { recursive: true, force: true });
  mkdirSync(join(path, 'programs'));
  writeFileSync(join(path, 'programs', 'known.test.ts'), KNOWN_TEST);
  const run = spawnSync(process.execPath, ['--test', 'programs/known.test.ts'], { cwd: path, encoding: 'utf8' });
  expect([run.status, run.stdout]).toEqual([1, expect.stringContaining('HOOK-RELEASE')]);
  const gate = (...words: string[]) => finality(['gate', '.finality/runs', '--policy', 'policy-broken.json', ...words]);
  expect(gate()).toMatchObject({ code: 1 });
  const { code, out } = gate('--baseline', 'baseline.json');
  expect([code, out]).toEqual([0, expect.stringContaining('2 accepted by the baseline')]);
});
