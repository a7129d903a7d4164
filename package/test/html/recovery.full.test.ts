/** The page of sagas that hang, opened in Chromium as somebody on call would open it. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { EXAMPLE, journalOf, lines } from '../../../extras/incidents/test/recovery/journal-words.ts';
import { COMMAND } from '../../../test/command.ts';
import { type Browser, seriousFindings, startBrowser, unreachable } from '../../../test/html/browser.ts';
import { HOSTILE_NAMES } from '../../../test/html/hostile-names.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-recovery-'));
let browser: Browser;
afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
});
const url = (name: string): string => pathToFileURL(join(folder, `${name}.html`)).href;

function written(name: string, journal: string): void {
  const to = ['--at', '2026-12-21T03:00:00Z', '--html', join(folder, `${name}.html`)];
  try {
    execFileSync(process.execPath, [...COMMAND, 'saga', journal, ...to]);
  } catch (error) {
    /** A saga needs a person. */
    if ((error as { status?: number }).status !== 1) throw error;
  }
}

beforeAll(async () => {
  browser = await startBrowser();
  written('example', fileURLToPath(EXAMPLE));
  const [header = '', ...entries] = lines();
  const named = (name: string, number: number) =>
    entries.map((line, index) =>
      JSON.stringify({ ...JSON.parse(line), seq: number * entries.length + index, composite: name }),
    );
  const hostile = join(folder, 'hostile.ndjson');
  writeFileSync(hostile, journalOf([header, ...Object.values(HOSTILE_NAMES).flatMap(named)]));
  written('hostile', hostile);
});

test.each([
  ['example', 'light', 400],
  ['example', 'dark', 1280],
  ['hostile', 'light', 400],
] as const)(
  'the page of the %s journal complains of nothing and is accessible (%s, %i px)',
  async (name, colorScheme, width) => {
    const { page, complaints } = await browser.open(url(name), { colorScheme, width });
    expect(await seriousFindings(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    expect(await unreachable(page)).toEqual([]);
    expect(complaints).toEqual([]);
  },
);

test('a phone shows why a person is needed, and what to do next, without scrolling or JavaScript', async () => {
  const { page } = await browser.open(url('example'), { width: 400, height: 800, javaScriptEnabled: false });
  for (const text of ['Nobody knows whether payment is undone', 'whether payment is undone (ch_81f'])
    expect((await page.getByText(text).first().boundingBox())?.y, text).toBeLessThan(700);
});
