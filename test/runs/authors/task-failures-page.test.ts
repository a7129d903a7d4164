import { expect, it } from 'vitest';
import { taskFailuresPage } from './task-failures-page.ts';

it('docs/generated/task-failures.md is what the cases say (`npm run generate -- faults` writes it)', async () => {
  await expect(taskFailuresPage()).toMatchFileSnapshot('../../../docs/generated/task-failures.md');
});
