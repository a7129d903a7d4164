import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { coveragePage } from '../../../scripts/coverage-page.ts';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

it('docs/generated/coverage.md is what the code says (`npm run generate -- pages` writes it)', () => {
  expect(read('../../../docs/generated/coverage.md')).toBe(coveragePage());
});

it('docs/generated/coverage.md has one row for every clause that was ever published, and none of them is empty', () => {
  const published = read('../../../test/golden/registry-ids.txt').match(/^(CEF|GATE|SAGA)-.+$/gm) ?? [];
  const rows = [
    ...read('../../../docs/generated/coverage.md').matchAll(/^\| ((?:CEF|GATE|SAGA)-\S+) \| [^|]+ \| [^|]+ \| [^| ]/gm),
  ];
  expect(rows.map(([, id]) => id)).toEqual(published);
});
