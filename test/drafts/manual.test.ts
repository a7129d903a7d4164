/** The drafts that the pages for authors show are files of examples/drafts, which the type check and other tests cover. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('the pages show each example as its file has it', () => {
  const text = ['docs/guides/authors.md', 'docs/extras/own-models/drafts-with-roles.md'].map(read).join('\n');
  const shown = [...text.matchAll(/\((?:\.\.\/)+(examples\/drafts\/[\w-]+\.ts)\)[^\n`]*:\n\n```ts\n(import .*?)```/gs)];
  expect(shown.length).toBeGreaterThanOrEqual(3);
  for (const [, file = '', code = ''] of shown) expect(read(file), file).toContain(code);
});
