import { expect, test } from 'vitest';
import { runConformance } from '../../../../../runs/library/conformance.ts';

test('if two writes both win, the marks are on those two', async () => {
  const { text } = await runConformance('log', 'builtin:read-then-write', { cases: ['many-writers'] });
  expect(text.match(/(?<=^> +\d+ +\S+ ).*/gm)).toEqual(['writes COMMIT: won', 'writes ABORT: won']);
});
