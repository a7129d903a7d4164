/** `finality findings` searches every defect of the published draft and its repair again. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';

const { finality, remove } = folder();
afterAll(remove);

test('the command prints docs/generated/findings.md', () => {
  const { code, out, err } = finality(['findings']);
  expect(code, err).toBe(0);
  expect(out).toBe(readFileSync(new URL('../../../docs/generated/findings.md', import.meta.url), 'utf8'));
});
