import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { effectsFaultsPage } from '../../scripts/effects-faults-page.ts';

test('docs/generated/effects-faults.md is what `npm run generate -- pages` writes', async () => {
  const written = readFileSync(new URL('../../docs/generated/effects-faults.md', import.meta.url), 'utf8');
  expect(written).toBe(await effectsFaultsPage());
});
