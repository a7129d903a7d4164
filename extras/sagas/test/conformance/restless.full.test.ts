import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';

test('an orchestrator that calls without end fails, and is not followed to a deadline that is months away', async () => {
  const target = `stdio:node '${fileURLToPath(new URL('restless.mjs', import.meta.url))}'` as const;
  const { exitCode, result } = await runConformance('saga', target, { cases: ['months-of-waiting'], failFast: true });
  expect(exitCode).toBe(1);
  expect(result.cases[0]?.failed.map(({ clause }) => clause)).toContain('SAGA-53');
});
