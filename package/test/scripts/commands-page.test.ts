import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { commandsPage } from '../../../scripts/commands-page.ts';

it('docs/generated/commands.md is what the list of commands says (`npm run generate -- pages` writes it)', async () => {
  const written = readFileSync(new URL('../../../docs/generated/commands.md', import.meta.url), 'utf8');
  expect(written).toBe(await commandsPage());
});
