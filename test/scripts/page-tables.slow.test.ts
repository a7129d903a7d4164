import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pagesWithTables } from '../../scripts/page-tables.ts';

test('the tables of fields, flags, faults and methods say what their sources say (`npm run generate -- pages` writes them)', async () => {
  const pages = await pagesWithTables();
  expect(pages.map(([path]) => path)).toContain('docs/extras/own-models/own-systems.md');
  for (const [path, text] of pages) expect(readFileSync(path, 'utf8'), path).toBe(text);
});
