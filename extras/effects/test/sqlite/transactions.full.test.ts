/** Races and half-done writes of a program with SQLite, their right twins, and what the report says where the harness cannot see them. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { failedIn, only, script, tester, unfenced } from '../tested.ts';
import { JOURNALS, seats } from './seats.ts';

const { tested, written } = tester();
const ABOUT_SQLITE = /transactions of SQLite/;

async function limitsOfPass(file: object): Promise<readonly string[]> {
  const { exitCode, result, text } = await tested(file);
  expect(exitCode, text).toBe(0);
  return result.unseen.filter((line) => ABOUT_SQLITE.test(line));
}

describe.each(JOURNALS)('in the journal mode %s', (journal) => {
  describe.each(['threads', 'processes'])('with %s', (SERVER) => {
    test('a rival gets the seat that the first request has seen free', async () => {
      const { result, schedules, text } = await tested(seats('racy', journal, { SERVER }));
      expect(failedIn(result), text).toContain('EFFECT-OVERSOLD.buy');
      const steps = schedules.flatMap(({ schedule }) => schedule.steps);
      expect(steps).toContainEqual({
        at: expect.stringContaining('buy/sqlite(write to seats.db) and '),
        fault: 'rival',
      });
    });

    test('the twin that reads under the write lock passes', async () => {
      expect(await limitsOfPass(seats('locked', journal, { SERVER }))).toEqual([]);
    });
  });

  test.each([
    ['kill-after', 'buy/sqlite(unlock of seats.db)#1'],
    ['kill-before', 'buy/sqlite(write to seats.db)#2'],
  ] as const)('%s leaves a mark without its sale, also in a replay', async (fault, at) => {
    const file = written({ ...seats('marks', journal), ...only(fault) });
    const { result, schedules, text } = await testEffects(file, { depth: 1, yesSandbox: true });
    const [saved] = schedules.map(({ schedule }) => schedule);
    expect(saved?.steps, text).toEqual([{ at, fault }]);
    const replay = await testEffects(file, { schedule: written(saved ?? {}), yesSandbox: true });
    expect(failedIn(replay.result), replay.text).toEqual(failedIn(result));
  });

  test('the twin that commits both together passes', async () => {
    expect(await limitsOfPass(seats('atomic', journal))).toEqual([]);
  });
});

test('a sale that is written only after the response is lost at a kill before it', async () => {
  const { schedules, text } = await tested({ ...seats('late', 'wal'), ...only('kill-before') });
  expect(schedules[0]?.schedule.steps, text).toEqual([{ at: 'buy/sqlite(write to seats.db)#1', fault: 'kill-before' }]);
});

test('the race is found in real time too', async () => {
  const { result, text } = await tested(seats('racy', 'wal'), { realTime: true });
  expect(failedIn(result), text).toContain('EFFECT-OVERSOLD.buy');
  expect(text).toContain('sqlite(write to seats.db)');
});

describe('Not seen says', () => {
  test('that a server with one thread could not run the rival', async () => {
    const limits = await limitsOfPass(seats('racy', 'wal', { SERVER: 'single' }));
    expect(limits).toEqual([expect.stringContaining('as if one thread served both')]);
  });

  test('that not every beat of a heartbeat got faults', async () => {
    const limits = await limitsOfPass(seats('atomic', 'wal', { HEARTBEAT: '1' }));
    expect(limits).toContainEqual(expect.stringContaining('only the first 24'));
  });

  /** The client's own fault keeps the search from being empty. */
  const withRepeat = only('repeat', 'kill-after');

  test('that a database without a journal shows no transaction', async () => {
    const limits = await limitsOfPass({ ...seats('marks', 'memory'), ...withRepeat });
    expect(limits).toEqual([expect.stringContaining('none was seen to write')]);
  });

  test('that the program cannot be supervised', async () => {
    const limits = await limitsOfPass({ ...seats('marks', 'wal', { UNSUPERVISED: '1' }), ...withRepeat });
    expect(limits).toEqual([expect.stringContaining('works only without the supervisor')]);
  });
});

test('a script is killed after its mark, and so never charges', async () => {
  const mark = 'sqlite3 {dir}/pay.db "create table if not exists marks (id); insert into marks values (1)"';
  const isMarked = 'sqlite3 {dir}/pay.db "select * from marks" | grep -q 1';
  const { schedules, text } = await tested(script(`${isMarked} && exit 0; ${mark}`, only('kill-after')));
  expect(schedules[0]?.schedule.steps, text).toEqual([{ at: 'sqlite(unlock of pay.db)#2', fault: 'kill-after' }]);
});

test('without SQLite and the fence, a program is never run under the supervisor', async () => {
  const parents = written('', 'parents');
  expect(await limitsOfPass(unfenced(script(`cat /proc/$PPID/comm >> ${parents}`, only('kill-after'))))).toEqual([]);
  expect(readFileSync(parents, 'utf8')).toMatch(/^((?!supervisor).+\n)+$/);
});
