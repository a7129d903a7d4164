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
  await take(page, /asks pay/, 'coordinator');
  for (const party of ['pay', 'book']) await take(page, /^is asked to prepare/, party);
  await expect(title.textContent()).resolves.toBe('No violation so far');
  for (const party of ['pay', 'book']) await take(page, /^fault writes ABORT/, party);
  await expect(title.textContent()).resolves.toMatch(/^Half of the transaction happened.*\(T1/);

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
  await expect(title.textContent()).resolves.toMatch(/^Half of the transaction happened.*\(T1/);
  await expect(page.locator('header').textContent()).resolves.toContain('This is the failure');
  expect(await seriousFindings(page)).toEqual([]);
  expect(await unreachable(page)).toEqual([]);
  const { origin } = new URL(address);
  expect(complaints.filter((each) => !each.startsWith(`asks for ${origin}/`))).toEqual([]);
  expect(await ended(program)).toBe(0);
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
