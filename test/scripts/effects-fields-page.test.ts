import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { effectsFieldsPage } from '../../scripts/effects-fields-page.ts';

test('docs/generated/effects-fields.md is what `npm run generate -- pages` writes', async () => {
  const written = readFileSync(new URL('../../docs/generated/effects-fields.md', import.meta.url), 'utf8');
  expect(written).toBe(await effectsFieldsPage());
});
