/** Hooks with a `database`: the harness starts it, and kills and overtakes their calls at its statements. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { HOOKS_FILE } from '../../../../conformance/hooks/file/file.ts';
import { CALL, opened } from '../opened.ts';
import { blamedIn, testFile } from '../run.ts';

const HEAD = { format: 'composite-finality/effects', version: 2 };
const [KILLS, RACES] = ['hooks-restart-between-tries', 'hooks-release-meets-reserve'];
const STATES = `select 'held' as state from holds where id = '{order}' union all select 'paid' from bookings where id = '{order}'`;

const ledger = (kind: string, FAULT = ''): object => ({
  run: 'stdio:node ledger.mjs',
  env: { FAULT },
  database: { kind, env: 'DB', setup: 'node ledger.mjs setup' },
  effects: { pay: { list: { sql: STATES, state: '/state', held: ['held'], stands: ['paid'] } } },
  always: { 'marks-are-booked': { sql: 'select id from marks where id not in (select id from bookings)' } },
});

describe.each(['postgres', 'mysql'])('on %s', (kind) => {
  test('right hooks pass, also with faults at their statements', async () => {
    const { exitCode, result, text } = await testFile(ledger(kind), {
      cases: ['hooks-plain', 'hooks-post-statements', KILLS, RACES],
    });
    expect(exitCode, text).toBe(0);
    expect(text).toContain('4 passed');
    expect(result.unseen.join()).not.toContain('exactly between two writes');
  });

  test('a post is killed between its two writes', async () => {
    const { result, text } = await testFile(ledger(kind, 'two-steps'), { cases: [KILLS] });
    expect(blamedIn(result), text).toEqual(['post hooks/half-done']);
    expect(JSON.stringify(result.cases)).toContain('stopped before \\"delete from holds');
  });

  test('a release overtakes a reserve that takes no lock', async () => {
    const { result, text } = await testFile(ledger(kind, 'unlocked'), { cases: [RACES] });
    expect(blamedIn(result), text).toEqual(['release hooks/overtaken']);
  });
});

test('an invariant may be a query', async () => {
  const { result, text } = await testFile(ledger('postgres', 'two-steps'), { cases: ['hooks-balance'] });
  expect(text.replace(/\s+/g, ' ')).toContain('"marks-are-booked" finds');
  expect(blamedIn(result), text).toEqual(['post hooks/wrong-balance']);
});

test('a setup that fails is quoted, and nothing is judged', async () => {
  const database = { kind: 'postgres', env: 'DB', setup: 'echo no such schema >&2; exit 1' };
  const { exitCode, text } = await testFile({ ...ledger('postgres'), database }, { cases: ['hooks-plain'] });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([
    3,
    expect.stringContaining('exited with code 1: no such schema'),
  ]);
});

test("a setup on the user's own server is refused", () => {
  const file = {
    ...HEAD,
    ...ledger('postgres'),
    database: { kind: 'postgres', env: 'DB', server: 'env:MINE', setup: 'migrate' },
  };
  expect(HOOKS_FILE.read(file)).toMatchObject({ problems: [{ pointer: '/database/setup' }] });
});

describe('in the sidecar', () => {
  const file = {
    ...HEAD,
    run: 'stdio:while read id rest; do echo $id done {database.user}@{database.port}/{database.name} $LEDGER; done',
    database: { kind: 'postgres', env: 'LEDGER' },
    effects: { pay: { list: { run: 'true' } } },
  };

  test('the database is the one in the variable of the file', async () => {
    const url = 'postgres://a%20b@db.test/shop';
    vi.stubEnv('LEDGER', url);
    onTestFinished(() => void vi.unstubAllEnvs());
    const hooks = await opened('hooks:hooks.json', file);
    expect(await hooks.post(CALL)).toMatchObject({ reference: `a b@5432/shop ${url}` });
  });

  test('a missing variable is named', async () => {
    await expect(opened('hooks:hooks.json', file)).rejects.toThrow('set LEDGER');
  });
});
