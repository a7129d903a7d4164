/** Neither `.ci/run` nor `.ci/full` is green if a test failed or did not run. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ROOT, testFiles } from '../../../scripts/checks/lanes.ts';
import { folder } from '../../bin/folder.ts';

const { path, written, remove } = folder();
afterAll(remove);

const run = (program: string, ...words: string[]) => spawnSync(program, words, { cwd: ROOT, encoding: 'utf8' });

test('vitest has each test file in one set, and .ci/run runs all sets but "full" and "realtime"', () => {
  const { stdout } = run(process.execPath, 'node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json');
  const listed: { file: string; projectName: string }[] = JSON.parse(stdout);
  expect(listed.map(({ file }) => relative(ROOT, file)).sort()).toEqual(testFiles());
  const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
  const { scripts } = JSON.parse(read('package.json'));
  expect(read('.ci/run')).toMatch(/^test_step .* npm test --\n[\s\S]*^test_step .* npm run test:slow --\n/m);
  const inRun = [...`${scripts.test} ${scripts['test:slow']}`.matchAll(/--project "?(\w+)/g)].map(([, name]) => name);
  expect(new Set(listed.map(({ projectName }) => projectName.split(' ')[0]))).toEqual(
    new Set([...inRun, 'full', 'realtime']),
  );
});

test.each([
  ['.ci/full saga', /no lane "saga".* models /],
  ['.ci/full --again', /no option --again/],
  ['.ci/search 10 saga', /no lane "saga".* models /],
  ['.ci/search models', /Usage: .ci\/search MINUTES/],
  ['SEED=soak .ci/search 10', /SEED=soak: give a whole number/],
])('%s is refused', (line, message) => {
  expect(run('bash', '-c', line)).toMatchObject({ status: 64, stderr: expect.stringMatching(message) });
});

/** A step whose command writes a report as vitest does, with one file and tests in these states. */
function reporting(lane: string, states: readonly string[], fileState = 'passed', exitCode = 0): string {
  const assertionResults = states.map((status) => ({ fullName: `a test that has ${status}`, status }));
  const file = { name: join(ROOT, 'test/a.test.ts'), status: fileState, startTime: 0, endTime: 1, assertionResults };
  return `reports() { echo '${JSON.stringify({ testResults: [file] })}' >"\${3#*=}"; return ${exitCode}; }
    test_step ${lane} tests reports`;
}
const GREEN = reporting('green', ['passed', 'passed']);

const scriptOf = (...steps: string[]) =>
  run('bash', written('script', [`source '${ROOT}.ci/steps.sh'`, ...steps, GREEN, 'summarize lane'].join('\n')));

test('with --known, a test that the filter has left out does not count, and a skipped known test does', () => {
  const summaryOf = (...assertionResults: object[]) => {
    const file = {
      name: join(ROOT, 'test/a.test.ts'),
      status: 'passed',
      startTime: 0,
      endTime: 3_000,
      assertionResults,
    };
    const report = written('report.json', JSON.stringify({ testResults: [file] }));
    const steps = written('steps.tsv', `hooks\ttests\t0\t3\t0\t${report}\n`);
    const words = [join(ROOT, 'scripts/checks/summary.ts'), steps, 'lane'];
    const env = { ...process.env, KNOWN_ONLY: '1' };
    return spawnSync(join(ROOT, 'node_modules/.bin/tsx'), words, { cwd: path, env }).status;
  };
  const known = { fullName: 'known', status: 'passed', tags: ['known'] };
  const other = { fullName: 'other', status: 'skipped', tags: [] };
  expect(summaryOf(known, other)).toBe(0);
  expect([summaryOf(known, { ...known, status: 'skipped' }), summaryOf(other)]).toEqual([1, 1]);
});

test('a script is green if its steps and tests are, and ends with a row for each lane', () => {
  const { status, stdout } = scriptOf('a() { step other lint true; }', 'side_by_side a a');
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /lane +tests +failures +time\nother +2 +0 +\d+ s\ngreen +2 +0 +\d+ s\nall +4 +0 +\d+ s\n4 passed, 0 failed, 0 skipped\n$/,
  );
});

test.each([
  ['a step fails in its middle', ['a() { false; true; }', 'step red lint a'], 'lint: exit code 1'],
  ['the first of two steps fails', ['a() { step red lint false; }', 'side_by_side a true'], 'lint: exit code 1'],
  ['the second of two steps fails', ['a() { step red lint false; }', 'side_by_side true a'], 'lint: exit code 1'],
  ['a test fails', [reporting('red', ['passed', 'failed'], 'failed', 1)], 'test/a.test.ts: a test that has failed'],
  ['a test is skipped', [reporting('red', ['passed', 'skipped'])], 'test/a.test.ts: a test that has skipped'],
  ['a file fails outside its tests', [reporting('red', ['passed'], 'failed', 1)], 'it failed outside its tests'],
  ['vitest fails after its tests', [reporting('red', ['passed'], 'passed', 1)], 'tests: exit code 1'],
  ['vitest writes no report', ['test_step red tests true'], 'tests: no test ran'],
])('a script goes on and is red if %s', (_, steps, named) => {
  const { status, stdout } = scriptOf(...steps);
  expect([status, stdout]).toEqual([1, expect.stringContaining(named)]);
  expect(stdout).toMatch(/^red +\d +1 .*\ngreen +2 +0 /m);
});
