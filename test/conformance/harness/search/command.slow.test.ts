/** The search as the command runs it: by default, in shards, from files of a release, and where there is none. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../../../command.ts';
import { fullTest } from '../../../level.ts';

const cwd = mkdtempSync(join(tmpdir(), 'finality-search-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function finality(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

const FAULTY = ['test', 'sink', 'builtin:reference+releasesByTimer'];

fullTest('the shards of a search add up to the search of one machine', () => {
  const asked = [...FAULTY, '--search-only', '--runs', '24', '--max-failures', '1'];
  const whole = finality(...asked, '--json');
  for (const index of [1, 2]) finality(...asked, '--shard', `${index}/2`, '--events', `part-${index}.ndjson`);
  const merged = finality('runs', 'merge', 'part-1.ndjson', 'part-2.ndjson', '--json');
  const found = ({ out }: { out: string }) => /"found": \[\s*{\s*"id": "(sink-\w+)"/.exec(out)?.[1];
  expect([whole.code, merged.code], merged.err).toEqual([1, 1]);
  expect(found(whole)).toBeDefined();
  expect(found(merged)).toBe(found(whole));
});

test('a schedule that release 0.1.0 has saved is still played', () => {
  const saved = fileURLToPath(
    new URL('../../../released/9d641e7/stored/failures/sink-d55c1981c2.json', import.meta.url),
  );
  expect(finality(...FAULTY, '--schedule', saved).code).toBe(1);
  expect(finality('test', 'sink', 'builtin:reference', '--schedule', saved).code).toBe(0);
});

test('a role without a search refuses its options', () => {
  expect(finality('test', 'log', 'builtin:reference', '--seed', '2')).toMatchObject({
    code: 64,
    err: expect.stringContaining('--seed would do nothing for a log'),
  });
});
