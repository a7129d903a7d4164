/** `finality findings` searches every defect of the published draft and its repair again. */

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { proofOf } from '../../../runs/library/prove.ts';
import { folder } from '../../bin/folder.ts';

const { finality, remove } = folder();
afterAll(remove);

test('the command prints docs/generated/findings.md', () => {
  const { code, out, err } = finality(['findings']);
  expect(code, err).toBe(0);
  expect(out).toBe(readFileSync(new URL('../../../docs/generated/findings.md', import.meta.url), 'utf8'));
});

test('the published draft with all the repairs of that page has a proof of closure', async () => {
  const page = readFileSync(new URL('../../../docs/generated/findings.md', import.meta.url), 'utf8');
  const [, draft = ''] = /^finality prove --draft (published\S+)$/m.exec(page) ?? [];
  expect(draft).toContain('+commit_guard=log_checks_votes+');
  expect((await proofOf(['T2'], { draft })).properties).toMatchObject([{ property: 'T2', verdict: 'proved' }]);
});
