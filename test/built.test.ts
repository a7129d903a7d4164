/** A kept build is not used after a change of what it was made from. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { digestOfSources, FILES, SOURCES } from './built.ts';

const tree = mkdtempSync(join(tmpdir(), 'finality-sources-'));
afterAll(() => rmSync(tree, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(tree, path)), { recursive: true });
  writeFileSync(join(tree, path), text);
}

beforeAll(() => {
  for (const path of [...FILES, ...SOURCES.map((folder) => `${folder}/README.md`)]) write(path, '');
});

test.each([
  'bin/finality.ts',
  'examples/demo/bank.mts',
  'reports/html/browser/page.css',
  'reports/html/browser/bundle.json',
  'package.json',
])('a change of %s is a new build', (path) => {
  write(path, 'before');
  const before = digestOfSources(tree);
  write(path, 'after');
  expect(digestOfSources(tree)).not.toBe(before);
});
