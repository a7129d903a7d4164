/** No test is lost between the lanes and the three scripts. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { caseIn, recordedCases } from '../../../../scripts/checks/found-cases.ts';
import { LANES, laneOf, matches, ROOT, SETTINGS_BY_LANE, testFiles } from '../../../../scripts/checks/lanes.ts';
import { roundOf, variesWithSeed } from '../../../../scripts/checks/searches.ts';
import { code, sources } from '../../../../test/sources.ts';

/** Projects with a test runner of their own. */
const OF_USERS = /^(examples|test\/projects\/\w+)\//;
const tests = sources().filter(({ path }) => /\.(test|spec)\.m?[jt]s$/.test(path) && !OF_USERS.test(path));
const pathsWhere = (isWanted: (test: { path: string; text: string }) => boolean) =>
  tests.filter(isWanted).map(({ path }) => path);

test('no test file is outside every lane', () => {
  expect(tests.map(({ path }) => path).sort()).toEqual(testFiles());
  expect(pathsWhere(({ path }) => laneOf(path) === undefined)).toEqual([]);
});

test.each([
  ['extras/effects/test/clock/a.full.test.ts', 'effects'],
  ['test/conformance/sink-of-old/a.test.ts', 'harness'],
  ['test/a.test.ts', 'command'],
  ['test/new-folder/a.test.ts', undefined],
])('the lane of %s is %s', (path, lane) => {
  expect(laneOf(path)).toBe(lane);
});

test('each folder of a lane has tests', () => {
  const patterns = Object.values(SETTINGS_BY_LANE).flatMap(({ folders }) => folders);
  expect(
    patterns.filter((pattern) => !tests.some(({ path }) => matches(pattern, path.replace(/^package\//, '')))),
  ).toEqual([]);
});

test.each(LANES)('the lane %s has a short set for .ci/run, and searches', (lane) => {
  expect(pathsWhere(({ path }) => laneOf(path) === lane && path.endsWith('.slow.test.ts'))).not.toEqual([]);
  expect(roundOf([lane], 1)).not.toEqual([]);
});

test('a round has each file that varies with the seed once, in an order of that seed', () => {
  const filesOf = (seed: number) => roundOf(LANES, seed).flatMap(({ files }) => files);
  expect(filesOf(1).toSorted()).toEqual(testFiles().filter(variesWithSeed));
  expect(filesOf(1)).toEqual(filesOf(1));
  expect(filesOf(1)).not.toEqual(filesOf(2));
});

test.each([
  ['test/theorems.test.ts', true, 'imports fast-check'],
  ['package/test/pages.slow.test.ts', true, 'imports test/search.ts'],
  ['extras/sagas/test/conformance/model-written.full.test.ts', true, 'imports that through a helper'],
  ['test/tidy.test.ts', false, 'imports neither'],
])('whether %s varies with the seed is %s, since it %s', (path, varies) => {
  expect(variesWithSeed(path)).toBe(varies);
});

test('a file that .ci/run never runs does not ask for the level', () => {
  const asksForLevel = (text: string) => /from '[./]*level\.ts'|env\.CHECKS/.test(text);
  expect(pathsWhere(({ path, text }) => /\.(full|realtime)\.test/.test(path) && asksForLevel(text))).toEqual([]);
});

test('no test is retried', () => {
  const isRetried = (text: string) => /\bretry: *[\d{]/.test(code(text));
  expect(pathsWhere(({ text }) => isRetried(text))).toEqual([]);
  expect(isRetried(readFileSync(join(ROOT, 'vitest.config.ts'), 'utf8'))).toBe(false);
});

test('each recorded case of .ci/search names a test file, and so has a lane', () => {
  expect(recordedCases().filter((path) => !testFiles().includes(caseIn(path).file))).toEqual([]);
});

test('each file that is known to depend on load exists', () => {
  const files = Object.keys(JSON.parse(readFileSync(join(ROOT, 'test/unstable.json'), 'utf8')));
  expect(files.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});
