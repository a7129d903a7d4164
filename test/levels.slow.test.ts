/** No test is lost between the two levels of checks, and neither level is green if a test failed or did not run. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { code, sources } from './sources.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const node = (...args: string[]) => execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
const lines = (text: string) => text.trimEnd().split('\n');

const tests = sources().filter(({ path }) => path.endsWith('.test.ts'));
const paths = tests.map(({ path }) => path).sort();

describe('every test file', () => {
  test('is in exactly one set, and .ci/run runs all sets but "full" and "realtime"', () => {
    const listed: { file: string; projectName: string }[] = JSON.parse(
      node('node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'),
    );
    expect(listed.map(({ file }) => relative(root, file)).sort()).toEqual(paths);
    const { scripts } = JSON.parse(read('package.json'));
    expect(read('.ci/run')).toMatch(/with_report npm test --\n[\s\S]*with_report npm run test:slow --\n/);
    const inRun = [...`${scripts.test} ${scripts['test:slow']}`.matchAll(/--project (\w+)/g)].map(([, name]) => name);
    expect(new Set(listed.map(({ projectName }) => projectName))).toEqual(new Set([...inRun, 'full', 'realtime']));
  });

  test('is in exactly one part of .ci/full', () => {
    const parts = lines(node('scripts/test-parts.mjs'));
    expect(parts.flatMap((part) => lines(node('scripts/test-parts.mjs', part))).sort()).toEqual(paths);
    const withSteps = [...read('.ci/full').matchAll(/^beside_(\w+)\(\)/gm)].map(([, part]) => part);
    expect(parts).toEqual(expect.arrayContaining(withSteps));
  });

  test('runs once: none is retried', () => {
    const retried = [...tests, { path: 'vitest.config.ts', text: read('vitest.config.ts') }].filter(({ text }) =>
      /\bretry: *[\d{]/.test(code(text)),
    );
    expect(retried.map(({ path }) => path)).toEqual([]);
  });
});

test('.ci/full refuses a part that does not exist, and names those that do', () => {
  const { status, stderr } = spawnSync('bash', ['.ci/full', 'sagas'], { cwd: root, encoding: 'utf8' });
  expect([status, stderr]).toEqual([64, expect.stringMatching(/no part "sagas".* saga /)]);
});

describe('a script of steps', () => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-steps-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const GREEN = { success: true, numTotalTests: 1, numPassedTests: 1, testResults: [] };
  const reports = (report: object) => `echo '${JSON.stringify(report)}' >"$work/tests-1.json"`;
  const after = join(folder, 'after');

  function ran(...steps: string[]) {
    writeFileSync(join(folder, 'script'), [`source '${root}.ci/steps.sh'`, ...steps].join('\n'));
    return spawnSync('bash', [join(folder, 'script')], { encoding: 'utf8' });
  }

  test('is green if its steps and tests are, and prints their times', () => {
    const { status, stdout } = ran(reports(GREEN), 'a() { step first true; }', 'side_by_side a a');
    expect([status, stdout]).toEqual([
      0,
      expect.stringMatching(/\d s {2}first\n[\s\S]*1 passed, 0 failed, 0 skipped\n$/),
    ]);
  });

  test.each([
    ['a step fails in its middle', [reports(GREEN), `a() { false; touch '${after}'; }`, 'step first a']],
    [
      'the first of two lanes fails',
      [reports(GREEN), `a() { step x false; touch '${after}'; }`, 'side_by_side a true'],
    ],
    [
      'the second of two lanes fails',
      [reports(GREEN), `a() { step x false; touch '${after}'; }`, 'side_by_side true a'],
    ],
    ['a quiet command fails', [reports(GREEN), 'step first briefly false']],
    ['no test ran', ['step first true']],
    ['vitest wrote no report', [reports(GREEN), 'with_report true']],
    ['a test was skipped', [reports({ ...GREEN, numPendingTests: 1 })]],
  ])('is red if %s', (_, steps) => {
    expect(ran(...steps).status).toBe(1);
    expect(existsSync(after)).toBe(false);
  });
});
