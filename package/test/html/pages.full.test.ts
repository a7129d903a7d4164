/** The page of a run, opened in Chromium as its reader would open it. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunRecord } from '../../../reports/run/index.ts';
import { COMMAND } from '../../../test/command.ts';
import { type Browser, seriousFindings, startBrowser, unreachable } from '../../../test/html/browser.ts';
import { HOSTILE_NAMES } from '../../../test/html/hostile-names.ts';
import { failingRun, fileOfRecord, hostileSinkRun, inconclusiveRun, longTraceRun, passingRun } from './sample-runs.ts';

const KINDS: Readonly<Record<string, () => RunRecord | Promise<RunRecord>>> = {
  failing: failingRun,
  hostile: hostileSinkRun,
  passing: passingRun,
  inconclusive: inconclusiveRun,
  long: longTraceRun,
};
/** The page without its trace. */
const MOST_BYTES = 300_000;
const MOST_TIMES_A_SHORT_PAGE = 4;

const folder = mkdtempSync(join(tmpdir(), 'finality-pages-'));
let browser: Browser;
afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
});
const file = (kind: string): string => join(folder, `${kind}.html`);
const url = (kind: string): string => pathToFileURL(file(kind)).href;

beforeAll(async () => {
  browser = await startBrowser();
  for (const [kind, run] of Object.entries(KINDS)) {
    const record = join(folder, `${kind}.events.ndjson`);
    writeFileSync(record, fileOfRecord(await run()));
    execFileSync(process.execPath, [...COMMAND, 'report', record, '--format', 'html', '--output', file(kind)]);
  }
});

describe.each(Object.keys(KINDS))('the page of a %s run', (kind) => {
  test.each<readonly ['light' | 'dark', number]>([['light', 1280], ['dark', 1280] as const, ['light', 400]])(
    'complains of nothing, asks for nothing and is accessible (%s, %i px)',
    async (colorScheme, width) => {
      const { page, complaints } = await browser.open(url(kind), { colorScheme, width });
      expect(await seriousFindings(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
      if (colorScheme === 'light' && width === 1280) expect(await unreachable(page), 'by keyboard').toEqual([]);
      expect(complaints).toEqual([]);
    },
  );

  test('says the verdict and what the clauses came to without JavaScript', async () => {
    const { page } = await browser.open(url(kind), { javaScriptEnabled: false });
    const said = { passing: /held/i, inconclusive: /inconclusive|not enough/i }[kind] ?? /violated/i;
    expect(await page.locator('h1').textContent()).toMatch(said);
    expect(
      await page
        .getByText(/CEF-[A-Z]+-\w+/)
        .first()
        .isVisible(),
    ).toBe(true);
  });
});

test('a page without a long trace has less than 300 KB', () => {
  for (const kind of Object.keys(KINDS).filter((each) => each !== 'long'))
    expect(readFileSync(file(kind)).length, kind).toBeLessThan(MOST_BYTES);
});

test('the arrow keys go from event to event with the states after each, and the overview filters and links', async () => {
  const { page } = await browser.open(url('failing'));
  await page
    .getByRole('group', { name: /^Diagram/ })
    .first()
    .focus();
  const panel = page.getByRole('complementary', { name: 'After the chosen event' }).first();
  await page.keyboard.press('Home');
  const first = await panel.textContent();
  expect(first).toMatch(/^Step 1 /);
  await page.keyboard.press('ArrowDown');
  expect(await panel.textContent()).not.toBe(first);
  await page.keyboard.press('End');
  expect(await panel.textContent()).toMatch(/Broken.*I1/);

  const rows = page.locator('#checks tbody tr');
  const failed = page.locator('.tally a', { hasText: 'failed' });
  await failed.click();
  expect(await rows.count()).toBe(Number.parseInt((await failed.textContent()) ?? '', 10));
  await page.getByLabel('Search the overview').fill('NoSplit');
  expect(await rows.count()).toBe(1);
  await rows.getByRole('link').click();
  await page.locator('details:target figure').waitFor();
});

test('the page of a trace of 10,000 lines shows something about as soon as a short one', async () => {
  const firstPaint = async (kind: string): Promise<number> => {
    const { page } = await browser.open(url(kind));
    return page.evaluate<number>(`new Promise((seen) => {
      const look = (list) => list.getEntriesByName('first-contentful-paint').forEach((each) => seen(each.startTime));
      new PerformanceObserver(look).observe({ type: 'paint', buffered: true });
    })`);
  };
  /** In turns with a short page, because the machine may be busy with something else. */
  const times: number[] = [];
  for (let round = 0; round < 5; round++) times.push((await firstPaint('long')) / (await firstPaint('passing')));
  expect(Math.min(...times)).toBeLessThan(MOST_TIMES_A_SHORT_PAGE);
});

test('hostile names stay text that one can see', async () => {
  const { page } = await browser.open(url('hostile'));
  const text = await page.evaluate<string>(
    `document.querySelectorAll('script').forEach((each) => each.remove()); document.body.textContent`,
  );
  expect(await page.title()).not.toContain('taken over');
  expect(text).toContain(HOSTILE_NAMES.script);
  /** What reorders text, or cannot be seen, is shown as what it is. */
  for (const hidden of ['\u202E', '\u2066', '\u0007', '\u001b']) expect(text).not.toContain(hidden);
});
