/** `test effects --corpus`, with the example that pays twice. */
import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../../test/bin/folder.ts';

const { path, written, finality, remove } = folder();
afterAll(remove);
cpSync(new URL('../../../examples/effects/payout', import.meta.url), path, { recursive: true });

/** A lost reply shows the bug, and an error before the payout does not. */
function tested(saved: string, searched: string, ...options: readonly string[]) {
  const failure = {
    target: 'payout.effects.json',
    breaks: ['SAGA-DOUBLE.payout'],
    steps: [{ fault: saved, at: 'payout.do#1' }],
  };
  mkdirSync(join(path, saved), { recursive: true });
  written(
    `${saved}/failure.json`,
    JSON.stringify({ format: 'composite-finality/effects-failure', version: 1, ...failure }),
  );
  const command = `test effects payout.effects.json --depth 1 --yes-sandbox --corpus ${saved} --only ${searched} --accept-warnings retry-without-key`;
  return finality([...command.split(' '), ...options]);
}

test.each([
  ['error-before', 'error-before', 0],
  ['error-before', 'reply-lost', 1],
  ['reply-lost', 'error-before', 1],
  ['reply-lost', 'reply-lost', 1],
])('a saved %s and a search of %s give the exit code %i', (saved, searched, expected) => {
  const { code, out } = tested(saved, searched);
  expect([code, out.match(/^FAIL +payout took effect twice/gm)?.length ?? 0], out).toEqual([expected, expected]);
});

test('a merge of shards has the failure of their corpus', () => {
  for (const part of [1, 2])
    tested('reply-lost', 'error-before', '--shard', `${part}/2`, '--events', `parts/${part}.ndjson`);
  expect(finality(['runs', 'merge', 'parts'])).toMatchObject({
    code: 1,
    out: expect.stringContaining('took effect twice'),
  });
});
