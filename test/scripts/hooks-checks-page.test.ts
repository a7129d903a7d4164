import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hooksChecksPage } from '../../scripts/hooks-checks-page.ts';

test('docs/generated/hooks-checks.md is what `npm run generate -- pages` writes', async () => {
  const written = readFileSync(new URL('../../docs/generated/hooks-checks.md', import.meta.url), 'utf8');
  expect(written).toBe(await hooksChecksPage());
});
