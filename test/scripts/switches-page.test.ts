import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { switchesPage } from '../../scripts/switches-page.ts';

test('docs/generated/switches.md is what `npm run generate -- pages` writes', () => {
  expect(readFileSync(new URL('../../docs/generated/switches.md', import.meta.url), 'utf8')).toBe(switchesPage());
});
