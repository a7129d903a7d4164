import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { REMARK_ADVICE } from '../../properties/results/remarks/advice/index.ts';
import { REMARKS } from '../../properties/results/remarks/index.ts';
import { remarksPage } from '../../scripts/remarks-page.ts';

test('each remark has its advice, and each advice its remark', () => {
  expect(Object.keys(REMARK_ADVICE).sort()).toEqual(Object.keys(REMARKS).sort());
});

test('docs/generated/remarks.md is as `npm run generate -- pages` writes it', () => {
  expect(readFileSync(new URL('../../docs/generated/remarks.md', import.meta.url), 'utf8')).toBe(remarksPage());
});
