import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { explorationPage } from '../../scripts/exploration-page.ts';

it('docs/generated/exploration.md is what the code says (`npm run generate -- pages` writes it)', () => {
  const written = readFileSync(new URL('../../docs/generated/exploration.md', import.meta.url), 'utf8');
  expect(written).toBe(explorationPage());
});
