/** The drafts that the page for authors shows are files of examples/drafts, which the type check and other tests cover. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('the page shows each example as its file has it', () => {
  const shown = [
    ...read('docs/guides/authors.md').matchAll(
      /\(\.\.\/\.\.\/(examples\/drafts\/[\w-]+\.ts)\)[^\n`]*:\n\n```ts\n(import .*?)```/gs,
    ),
  ];
  expect(shown.length).toBeGreaterThanOrEqual(6);
  for (const [, file = '', code = ''] of shown) expect(read(file), file).toContain(code);
});
