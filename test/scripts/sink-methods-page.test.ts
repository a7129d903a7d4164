import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sinkMethodsPage } from '../../scripts/sink-methods-page.ts';

test('docs/generated/sink-methods.md is what `npm run generate -- pages` writes', async () => {
  const written = readFileSync(new URL('../../docs/generated/sink-methods.md', import.meta.url), 'utf8');
  expect(written).toBe(await sinkMethodsPage());
});
