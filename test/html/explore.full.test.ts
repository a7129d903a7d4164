/** `finality explore` as its user meets it: started as a program, opened in Chromium, gone through by keyboard, ended with Ctrl-C. */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';
import { textOf } from '../reports/html/timelines.ts';
import { harmOf, pattern } from '../sentences.ts';
import { type Browser, seriousFindings, startBrowser, unreachable } from './browser.ts';

const { path, finality, written, remove } = folder();
let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(async () => {
  await browser.close();
  remove();
});

async function started(args: readonly string[]): Promise<{ readonly program: ChildProcess; readonly address: string }> {
  const program = spawn(process.execPath, [...COMMAND, 'explore', '--json', ...args], { cwd: path });
  const line = await new Promise<string>((resolve, reject) => {
    program.stdout?.once('data', (chunk: Buffer) => resolve(chunk.toString('utf8')));
    program.once('exit', (code) => reject(new Error(`it ended with ${code}`)));
  });
  return { program, address: (JSON.parse(line) as { readonly address: string }).address };
}

const ended = (program: ChildProcess): Promise<number | null> =>
  new Promise((resolve) => {
    program.once('exit', resolve);
    program.kill('SIGINT');
  });

/** With the keyboard, as somebody who cannot use a mouse. */
async function take(page: Page, words: string | RegExp, party?: string): Promise<void> {
  const within = party === undefined ? page : page.getByRole('group', { name: party, exact: true });
  await within.getByRole('link', { name: words }).first().focus();
  await Promise.all([page.waitForNavigation(), page.keyboard.press('Enter')]);
}

test('two timers split an act: found in the page, saved, replayed, and opened again', async () => {
  const { program, address } = await started([
    '--children',
    '2',
    '--draft',
    'reference+M-20',
    '--allow',
    'impatience=2',
  ]);
  const { page, complaints } = await browser.open(address);
  const title = page.getByRole('heading', { level: 1 });
  const harm = RegExp(pattern`^${harmOf('T1')} \(T1`, 'i');
  await take(page, /asks pay/, 'coordinator');
  for (const party of ['pay', 'book']) await take(page, /^is asked to prepare/, party);
  await expect(title.textContent()).resolves.toBe('No violation so far');
  for (const party of ['pay', 'book']) await take(page, /^fault writes ABORT/, party);
  await expect(title.textContent()).resolves.toMatch(harm);

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Save as a failure file' }).click(),
  ]);
  const saved = written('found.json', readFileSync(await download.path()));
  expect(finality(['replay', saved])).toMatchObject({ code: 1, out: expect.stringContaining('STILL FAILS') });
  expect(finality(['replay', saved, '--draft', 'reference']).code).toBe(0);

  await take(page, 'Undo the last step');
  await expect(title.textContent()).resolves.not.toContain('T1');
  await page.setInputFiles('input[type=file]', saved);
  await Promise.all([page.waitForNavigation(), page.getByRole('button', { name: 'Open' }).click()]);
  await expect(title.textContent()).resolves.toMatch(harm);
  await expect(page.locator('header').textContent()).resolves.toContain('This is the failure');
  expect(await seriousFindings(page)).toEqual([]);
  expect(await unreachable(page)).toEqual([]);
  const { origin } = new URL(address);
  expect(complaints.filter((each) => !each.startsWith(`asks for ${origin}/`))).toEqual([]);
  expect(await ended(program)).toBe(0);
});

/** Saves the failure under the name that the page gives it, and returns what the page's command prints. */
async function saveAndReplay(page: Page) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Save as a failure file' }).click(),
  ]);
  const file = written(download.suggestedFilename(), readFileSync(await download.path()));
  return { file, ...runAsPrinted(await page.locator('header code.command').textContent()) };
}

const runAsPrinted = (command: string | null | undefined) => finality(String(command).split(' ').slice(1));
const cardOf = (page: Page, party: string) => page.getByRole('group', { name: party, exact: true });

test('steps after the first violation are saved, and each printed command replays them', async () => {
  written('draft.ts', "export default { extends: 'reference+release-on-timeout' };");
  const { program, address } = await started(['--children', '2', '--draft', './draft.ts', '--allow', 'none']);
  const { page } = await browser.open(address);
  await take(page, /asks pay/, 'coordinator');
  for (const party of ['pay', 'book']) await take(page, /^is asked to prepare/, party);
  await take(page, /violates .*I2/, 'pay');
  await take(page, /PREPARED from pay/, 'coordinator');
  await take(page, /PREPARED from book/, 'coordinator');
  await take(page, /violates T1/, 'book');

  const { file, code, out } = await saveAndReplay(page);
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/^STILL FAILS T1-.*pay: reservation timer expires.*book POSTS/s),
  ]);
  expect(runAsPrinted(/Replay +(.*)/.exec(out)?.[1])).toMatchObject({ code: 1, out });
  expect(JSON.parse(readFileSync(file, 'utf8')).schedule).toHaveLength(7);
  await ended(program);
});

test('the cards show crashes, outages, the messages that have still to arrive, and the end', async () => {
  const { program, address } = await started(['--children', '2', '--allow', 'child-crash,log-outage']);
  const { page } = await browser.open(address);
  const pendingAt = async (party: string) => (await cardOf(page, party).locator('.hint').allTextContents()).join();
  await take(page, /asks pay/, 'coordinator');
  expect(await pendingAt('pay')).toContain('PREPARE');
  for (const party of ['pay', 'book']) await take(page, /^is asked to prepare/, party);
  expect(await pendingAt('pay')).not.toContain('PREPARE');

  await take(page, /CRASHES/, 'pay');
  expect(await cardOf(page, 'pay').locator('.outage').textContent()).toBe('has crashed, and is down');
  await take(page, 'Undo the last step');
  await take(page, /fault/, 'log');
  expect(await cardOf(page, 'log').locator('.outage').textContent()).toBe('cannot be reached');
  await take(page, 'Undo the last step');
  expect(await page.locator('.outage').count()).toBe(0);

  await take(page, /^receives PREPARED from pay/, 'coordinator');
  await take(page, /^receives PREPARED from book.*COMMIT: won/, 'coordinator');
  await take(page, /^is told.*POSTS/, 'pay');
  expect(await page.locator('h1').textContent()).toBe('No violation so far');
  await take(page, /^is told.*POSTS/, 'book');
  await take(page, 'receives REPORT EFFECTUATED from pay', 'coordinator');
  expect(await page.locator('.party.changed h3').allTextContents()).toEqual(['coordinator']);
  await take(page, /reports the composite/, 'coordinator');
  expect(await page.locator('h1').textContent()).toMatch(/^The transaction has ended/);
  await ended(program);
});

test('on a narrow screen, the card of a step keeps its place and the focus', async () => {
  const { program, address } = await started(['--children', '3']);
  const { page } = await browser.open(address, { width: 375, height: 600 });
  await take(page, /asks pay/, 'coordinator');
  const card = cardOf(page, 'notify');
  await card
    .getByRole('link', { name: /^is asked to prepare/ })
    .first()
    .focus();
  const before = await card.boundingBox();
  await take(page, /^is asked to prepare/, 'notify');
  expect(await page.evaluate('scrollY')).toBeGreaterThan(0);
  expect((await card.boundingBox())?.y).toBeCloseTo(Number(before?.y), -1);
  expect(await page.evaluate('document.activeElement.ariaLabel')).toBe('notify');
  await ended(program);
});

test('a replay names the rules, the cause and the steps that the page has shown', async () => {
  const { program, address } = await started(['--draft', 'published']);
  const { page } = await browser.open(address);
  await take(page, 'Go to the violation');
  const [title, steps] = [await page.locator('h1').textContent(), await page.locator('.view .number[role]').count()];
  const { out } = await saveAndReplay(page);
  expect(out).toContain(`  steps     ${steps}\n`);
  expect(out).toMatch(new RegExp(`^> +${steps} `, 'm'));
  expect(out).not.toMatch(/^ {2}also /m);
  for (const rule of /\((.*)\)$/.exec(String(title))?.[1]?.split(', ') ?? ['no rule']) expect(out).toContain(rule);
  expect(out).toContain('the authorization of pay expired at its provider');

  await take(page, /^is asked to prepare/, 'book');
  expect(await page.locator('header').textContent()).toContain('leaves out the 1 step that you have taken since');
  await ended(program);
});

test('a crash and an outage of the log end each by itself', async () => {
  const { program, address } = await started([]);
  const { page } = await browser.open(address);
  const outage = () => cardOf(page, 'coordinator').locator('.outage').allTextContents();
  await take(page, /asks pay/, 'coordinator');
  await take(page, /CRASHES/, 'coordinator');
  await take(page, /no longer be reached/, 'log');
  const place = page.url();
  await take(page, /again/, 'log');
  expect(await outage()).toEqual(['has crashed, and is down']);
  expect(await page.locator('.view li:last-child line.down').count()).toBe(1);
  await page.goto(place);
  await take(page, /running again/, 'coordinator');
  expect(await outage()).toEqual(['can no longer reach the log']);
  await ended(program);
});

test('on a narrow screen, a violating step brings the heading into view, and the keyboard stays in the diagram', async () => {
  const { program, address } = await started(['--draft', 'published']);
  const { page } = await browser.open(address, { width: 375, height: 600 });
  await take(page, /asks pay/, 'coordinator');
  await take(page, /^is asked to prepare/, 'notify');
  await take(page, /violates/, 'notify');
  const heading = await page.locator('.violated h1').boundingBox();
  expect(heading?.y).toSatisfy((top) => top >= 0 && top < 600);

  const back = page.getByRole('button', { name: 'Go to the event that led to it' });
  await back.focus();
  while ((await back.count()) > 0) {
    await page.keyboard.press('Enter');
    expect(await page.evaluate("document.activeElement.matches('[data-go], .view')")).toBe(true);
  }
  await ended(program);
});

test('a wrong file leads to a page with a way back, and a fresh start is no longer called the failure', async () => {
  const { program, address } = await started(['--children', '2', '--draft', 'reference+release-on-timeout']);
  const { page } = await browser.open(address);
  async function upload(file: string) {
    await page.setInputFiles('input[type=file]', file);
    await Promise.all([page.waitForNavigation(), page.getByRole('button', { name: 'Open' }).click()]);
  }
  await take(page, 'Go to the violation');
  const place = page.url();
  await upload(written('wrong.json', '{'));
  expect(await page.locator('main').textContent()).toContain('The file');
  expect(await seriousFindings(page)).toEqual([]);
  await take(page, 'Back to the exploration');
  expect(page.url()).toBe(place);
  await upload(written('other.json', '{"a":1}'));
  expect(await page.locator('main').textContent()).toMatch(
    /^\s*The file: this is no saved failure(?!.*composite-finality\/)/s,
  );
  await take(page, 'Back to the exploration');

  await upload((await saveAndReplay(page)).file);
  expect(await page.locator('header').textContent()).toContain('This is the failure');
  await take(page, 'Start over');
  expect(await page.locator('header').textContent()).not.toContain('This is the failure');
  await ended(program);
});

test("a protocol of one's own has the same page", async () => {
  const { program, address } = await started([
    new URL('../../examples/protocols/two-phase-commit.ts', import.meta.url).pathname,
  ]);
  const page = await (await fetch(address)).text();
  expect(textOf(page)).toContain('participant 3 working a participant prepares takes PREPARE');
  expect(textOf(page)).toMatch(/No step violates a property in the \d+ states/);
  expect(await ended(program)).toBe(0);
});

test('a port that is taken, a document that is none and an option that does nothing are refused', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  expect(finality(['explore', '--port', String(port)])).toMatchObject({
    code: 64,
    err: expect.stringContaining('another program listens there'),
  });
  other.close();
  expect(finality(['explore', written('none.json', '{')]).code).toBe(65);
  expect(finality(['explore', written('strange.json', '{"format":"composite-finality/failure"}')]).code).toBe(65);
  expect(finality(['explore', '--port', '99999']).code).toBe(64);
  const protocol = new URL('../../examples/protocols/two-phase-commit.ts', import.meta.url).pathname;
  expect(finality(['explore', protocol, '--allow', 'none'])).toMatchObject({
    code: 64,
    err: expect.stringContaining('--allow would do nothing'),
  });
});
