/** The pages that users get from their own runs: of services in a test runner, of a simulation, and of a comparison. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { example, folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';
import { type Browser, type Look, startBrowser } from './browser.ts';

const { path, finality, written, remove } = folder();
let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(async () => {
  await browser.close();
  remove();
});

async function pageOf(records: string, look?: Look) {
  expect(finality(['report', records, '--format', 'html', '--output', 'page.html']).code).toBe(0);
  return (await browser.open(pathToFileURL(join(path, 'page.html')).href, look)).page;
}

describe('services under vitest', () => {
  const SUITES = `import { describeConformance } from '${join(dirname(COMMAND[0]), '../index.js')}';
    import { describe, it } from 'vitest';
    for (const [name, file] of [['cards', 'late.ts'], ['refunds', 'late.ts'], ['wallet', 'hooks.ts']])
      describeConformance('hooks', 'hooks:module:' + file, { describe, it, name, store: true, cases: ['hooks-plain', 'hooks-overtaking'] });`;
  const vitest = (...words: string[]) =>
    spawnSync(process.execPath, [resolve('node_modules/vitest/vitest.mjs'), 'run', ...words], { cwd: path }).status;

  beforeAll(() => {
    finality(['init', 'hooks', 'typescript', '--module']);
    written('late.ts', readFileSync(join(path, 'hooks.ts'), 'utf8').replace(/.*if \(!hold\) run.*/, ''));
    written('hooks.test.ts', SUITES);
    written('vitest.config.mjs', 'export default { test: { server: { deps: { external: [/\\.built-/] } } } };');
    mkdirSync(join(path, 'node_modules'));
    symlinkSync(resolve('node_modules/vitest'), join(path, 'node_modules/vitest'));
  });

  test('the report of a filtered run has its failure, and says that the run is partial', async () => {
    expect(vitest('-t', 'cards.*hooks-overtaking:')).toBe(1);
    const page = await pageOf('latest');
    expect(await page.locator('h1').textContent()).toContain('Violated: 1 check failed');
    expect(await page.locator('.cause h2').textContent()).toContain('HOOK-RELEASE');
    const header = await page.locator('header').textContent();
    expect(header).toContain('the run is partial');
    expect(header).not.toMatch(/sink kit|killed/);
    expect(await page.locator('body').innerText()).not.toContain('`');
    expect(finality(['gate', '.finality/runs']).code).not.toBe(0);
  });

  test('in one report of three services, each row, cause and table of settings names its service', async () => {
    rmSync(join(path, '.finality'), { recursive: true, force: true });
    expect(vitest()).toBe(1);
    const services = (texts: string[]) => texts.map((text) => /cards|refunds|wallet/.exec(text)?.[0]).toSorted();
    for (const width of [1280, 375]) {
      const page = await pageOf('.finality/runs', { width });
      expect(services(await page.locator('.cause .kicker').allTextContents())).toEqual(['cards', 'refunds']);
      const rows = await page.locator('#checks tr', { hasText: 'hooks-overtaking' }).allTextContents();
      expect(services(rows)).toEqual(['cards', 'refunds', 'wallet']);
      expect(services(await page.locator('#facts summary').allTextContents())).toEqual(['cards', 'refunds', 'wallet']);

      for (const summary of await page.locator('#facts summary').all()) await summary.click();
      const overflowing = `[...document.querySelectorAll('#facts :is(dt, dd)')].filter((each) => each.scrollWidth > each.clientWidth).length`;
      expect(await page.evaluate(overflowing)).toBe(0);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    }
  });
});

test('the own clause of each violated property counts as broken', async () => {
  const draft = ['--draft', 'reference+release-on-timeout'];
  finality(['sim', example('strict'), ...draft, '--runs', '200', '--workers', '1', '--events', 'sim.ndjson']);
  const broken = await (await pageOf('sim.ndjson')).locator('#clauses > table tbody th').allTextContents();
  expect(broken).toEqual(expect.arrayContaining(['CEF-THM-T1', 'CEF-THM-I2', 'CEF-TIM-09']));
});

test('a comparison draws a lost reply as lost, and defines its codes', async () => {
  finality([
    'compare',
    'reference',
    resolve('examples/drafts/hold-escalation-releases.ts'),
    '--events',
    'compare.ndjson',
  ]);
  const page = await pageOf('compare.ndjson');
  const unanswered = page.locator('figure li', { hasText: 'no reply' }).first();
  expect([await unanswered.locator('.reply.lost').count(), await unanswered.locator('.reply.tip').count()]).toEqual([
    1, 0,
  ]);
  expect(await page.locator('#codes dt').allTextContents()).toEqual(expect.arrayContaining(['HOLD', 'EF-048']));

  const tables = await page.locator('table', { hasText: '← violates' }).all();
  const runs = await Promise.all(tables.map((table) => table.locator('tbody tr').allTextContents()));
  expect(runs[0]?.join('\n')).toContain('enters HOLD');
  // The steps after folded repeats keep the numbers that they have in the diagram.
  const folded = runs.find((rows) => rows.some((row) => /^\s*\(the previous/.test(row))) ?? expect.unreachable();
  expect(Math.max(...folded.map((row) => Number.parseInt(row, 10) || 0))).toBeGreaterThan(folded.length);

  const replay = String(await page.locator('code.command').first().textContent())
    .split(' ')
    .slice(1);
  const replayed = [...finality(replay).out.matchAll(/^[> ] +(\d+) {2}(.*)/gm)];
  const compared = await tables[0]?.locator('tbody td:nth-child(2)').allTextContents();
  expect(compared?.map((step) => step.replace(/ ← .*/, ''))).toEqual(replayed.map(([, , step]) => step));
  expect(await page.locator('.panel .states').first().textContent()).toContain('RELEASED');
  const ofClosure = page.locator('details', { hasText: 'A run that violates T2' });
  const closureReplay = String(await ofClosure.locator('code.command').textContent()).split(' ');
  const [, count] = /^ {2}steps +(\d+)/m.exec(finality(closureReplay.slice(1)).out) ?? [];
  expect(await ofClosure.locator('> summary').textContent()).toBe(`A run that violates T2, in ${count} steps`);
  for (const width of [1280, 375]) {
    const scrolls =
      "[...document.querySelectorAll('.scroll')].filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.ariaLabel)";
    expect(await (await pageOf('compare.ndjson', { width })).evaluate(scrolls)).toEqual([]);
  }
});
