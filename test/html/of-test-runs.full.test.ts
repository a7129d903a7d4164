/** The reports of whole runs of vitest, in a service that lies in a subfolder of its repository. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';
import { type Browser, startBrowser } from './browser.ts';

const repository = folder();
const cwd = join(repository.path, 'services', 'pay');
const DATE = /\d{4}-\d\d-\d\d \d\d:\d\d UTC/;
let browser: Browser;

const node = (...words: readonly string[]) => spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
const vitest = (...words: readonly string[]) => node(resolve('node_modules/vitest/vitest.mjs'), 'run', ...words).status;
const report = (...words: readonly string[]) => node(...COMMAND, 'report', ...words);
const write = (name: string, text: string) => writeFileSync(join(cwd, name), text);
const rightHooks = () => readFileSync(join(cwd, 'hooks.ts'), 'utf8');

const suitesOf = (...names: readonly string[]) => `
  import { describeConformance } from '${join(dirname(COMMAND[0]), '../index.js')}';
  import { describe, it } from 'vitest';
  const cases = ['hooks-plain', 'hooks-overtaking', 'hooks-overtaking-restart'];
  for (const name of ${JSON.stringify(names)})
    describeConformance('hooks', 'hooks:module:' + name + '.ts', { describe, it, store: true, cases });`;

async function pageOf(records: string) {
  const path = join(cwd, '.finality', 'page.html');
  expect(report(records, '--format', 'html', '--output', path).status).toBe(0);
  return (await browser.open(pathToFileURL(path).href)).page;
}

beforeAll(async () => {
  browser = await startBrowser();
  mkdirSync(join(cwd, 'node_modules'), { recursive: true });
  symlinkSync(resolve('node_modules/vitest'), join(cwd, 'node_modules/vitest'));
  node(...COMMAND, 'init', 'hooks', 'typescript', '--module');
  write('cards.ts', rightHooks().replace(/.*if \(!hold\) run.*/, ''));
  write('refunds.ts', rightHooks());
  write('hooks.test.ts', suitesOf('cards', 'hooks'));
  write('refunds.test.ts', suitesOf('refunds'));
  write('vitest.config.mjs', 'export default { test: { server: { deps: { external: [/\\.built-/] } } } };');
  repository.written('.gitignore', 'node_modules\n.finality\n');
  execFileSync('git', ['init', '--quiet'], { cwd: repository.path });
});
afterAll(async () => {
  await browser.close();
  repository.remove();
});

test('without a record, the message names the option that keeps one', () => {
  expect(report('latest')).toMatchObject({ status: 65, stderr: expect.stringMatching(/store:\s+true/) });
});

test('latest has every suite of every file of the last run, each with its date', async () => {
  expect(vitest()).toBe(1);
  const page = await pageOf('latest');
  expect(await page.locator('h1').textContent()).toContain('Violated');
  expect(await page.locator('.run').textContent()).toBe('composite-finality 3 runs');
  const runs = await page.locator('.runs li').allTextContents();
  expect(runs.toSorted()).toEqual(
    ['cards.* violated', 'hooks.* held', 'refunds.* held'].map((run) =>
      expect.stringMatching(`module:${run}, ${DATE.source}$`),
    ),
  );
  expect(report().stdout).toMatch(DATE);

  const statement = page.locator('.cause .view li', { hasText: 'SELECT' }).first();
  expect([await statement.locator('.arrow').count(), await statement.locator('.reply').count()]).toEqual([1, 1]);

  const [link, folded] = [page.locator('#checks a[href="#cause-1-1"]'), page.locator('#cause-1-1')];
  await link.click();
  await folded.locator('> summary').click();
  expect(await folded.getAttribute('open')).toBeNull();
  await link.click();
  expect(await folded.getAttribute('open')).toBe('');
});

test.each([
  ['annotations', /file=([^,]+),line=/g],
  ['sarif', /"uri": ?"([^"]+)"/g],
  ['ctrf', /"filePath": ?"([^"]+)"/g],
])('%s names its files from the root of the repository', (format, pattern) => {
  const fromRoot = repository.finality(['report', 'services/pay/.finality/runs', '--format', format]).out;
  for (const text of [report('latest', '--format', format).stdout, fromRoot]) {
    const files = [...text.matchAll(pattern)].map(([, file = '']) => file);
    expect(files).toContain('services/pay/cards.ts');
    expect(files.filter((file) => !existsSync(join(repository.path, file)))).toEqual([]);
  }
});

test('a record of older code is marked, and left out once its test has run again', async () => {
  write('cards.ts', rightHooks());
  const before = await pageOf('.finality/runs');
  expect(await before.locator('h1').textContent()).toContain('Violated');
  expect(await before.locator('.runs li', { hasText: 'module:cards' }).innerText()).toMatch(
    /Outdated: cards\.ts has changed/,
  );

  expect(vitest('hooks.test.ts')).toBe(0);
  const after = await pageOf('.finality/runs');
  expect(await after.locator('h1').textContent()).toContain('Held');
  expect(await after.locator('.runs li', { hasText: 'Outdated' }).allTextContents()).toEqual([
    expect.stringContaining('refunds'),
  ]);
  expect(report('.finality/runs').stderr.match(/is outdated and left out/g)).toHaveLength(2);
  expect(await (await pageOf('latest')).locator('.runs li').count()).toBe(2);
});

test('a filtered run of two suites says of each that it is partial', async () => {
  expect(vitest('hooks.test.ts', '-t', 'hooks-plain:')).toBe(0);
  const gaps = await (await pageOf('latest')).locator('.untried > ul > li').allTextContents();
  expect(gaps).toEqual(
    ['cards', 'hooks'].map((name) => expect.stringMatching(`module:${name}\\.ts [^:]*: the run is partial`)),
  );
});

test('latest has each call of runConformance too', () => {
  write('cards.ts', rightHooks().replace(/.*if \(!hold\) run.*/, ''));
  write(
    'calls.test.ts',
    `import { runConformance } from '${join(dirname(COMMAND[0]), '../index.js')}';
    import { it } from 'vitest';
    it.each(['hooks-overtaking', 'hooks-plain'])('%s', (id) =>
      runConformance('hooks', 'hooks:module:cards.ts', { store: true, cases: [id] }), 300_000);`,
  );
  expect(vitest('calls.test.ts')).toBe(0);
  const runs = [JSON.parse(report('latest', '--format', 'json').stdout)].flat();
  expect(runs.map(({ conclusion }) => conclusion)).toEqual(['violated', 'held']);
});
