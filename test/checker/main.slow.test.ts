/** The way of a reader: `prove --tables` writes the file, and plain `node` runs the built checker on it. */
import { spawnSync } from 'node:child_process';
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';
import { WRONG_PROTOCOLS } from './small-protocols.ts';

const { path, written, remove } = folder();
afterAll(remove);

const node = (...words: string[]) => spawnSync(process.execPath, words, { cwd: path, encoding: 'utf8' });
const checker = (...words: string[]) => node(join(dirname(COMMAND[0]), '..', 'checker.mjs'), ...words);

test('the tables that the command writes for the reference are proved', () => {
  expect(node(COMMAND[0], 'prove', '--allow', 'usual', '--tables', 'tables.json').status).toBe(0);
  const { status, stdout } = checker('tables.json');
  expect(stdout).toMatch(
    /^Assumed: .*"reference"[\s\S]*\nT1: proved\nNoSplit: proved\nNO-TIMEOUT-RELEASE: proved\nT2: proved\n$/,
  );
  expect(status).toBe(0);
  const cut = written('cut.json', readFileSync(join(path, 'tables.json'), 'utf8').slice(0, 5_000));
  expect(checker(cut)).toMatchObject({
    status: 65,
    stdout: '',
    stderr: expect.stringContaining('cannot be read as JSON'),
  });
});

test('a claim without a proof gives exit code 2, and a missing argument 64', () => {
  const wrong = written('wrong.json', JSON.stringify(WRONG_PROTOCOLS['a child drops its promise on a timer'].file));
  expect(checker(wrong)).toMatchObject({ status: 2, stdout: expect.stringContaining('T1: not proved') });
  expect(checker().status).toBe(64);
});

test('a byte order mark changes nothing, and UTF-16 and a huge file are refused with their causes', () => {
  const text = `\uFEFF${JSON.stringify(WRONG_PROTOCOLS['a child drops its promise on a timer'].file)}`;
  expect(checker(written('marked.json', text))).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('T1: not'),
  });
  writeFileSync(join(path, 'wide.json'), text, 'utf16le');
  expect(checker('wide.json')).toMatchObject({ status: 65, stderr: expect.stringContaining('UTF-8') });
  truncateSync(join(path, 'wide.json'), 2 ** 30);
  expect(checker('wide.json')).toMatchObject({ status: 65, stderr: expect.stringContaining('more than 64 MiB') });
});
