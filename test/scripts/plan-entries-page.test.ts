import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planEntriesPage } from '../../scripts/plan-entries-page.ts';

test('docs/generated/plan-entries.md is what `npm run generate -- pages` writes', () => {
  const written = readFileSync(new URL('../../docs/generated/plan-entries.md', import.meta.url), 'utf8');
  expect(written).toBe(planEntriesPage());
});
