/** The races of a resource's requests, forced at the statements of its database. */
import { expect, test } from 'vitest';
import { parsePoint } from '../../../../extras/effects/history/points.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { BASE } from './files.ts';

const { tested } = tester();
const TABLES = 'create table branch (id text primary key, state text); create table stock as select 9 as free';
const routeOf = (verb: string) => ({ call: `POST /${verb}/{order}`, failed: { status: 409 } });

const participant = (STYLE: string, without: readonly string[] = []) => ({
  ...BASE,
  serve: { run: 'node reads-first.mjs', port: 'env:PORT', env: { STYLE } },
  database: { kind: 'postgres', env: 'STORE_URL', setup: `psql $STORE_URL -c "${TABLES}"` },
  effects: {
    stock: {
      prepare: routeOf('try'),
      commit: routeOf('confirm'),
      abort: routeOf('cancel'),
      list: { call: 'GET /list/{order}', state: '/state', held: ['held'], stands: ['used'], gone: ['released'] },
    },
  },
  always: {
    adds_up: { sql: "select * from stock where free <> 9 - (select count(*) from branch where state <> 'released')" },
  },
  without,
});

const ALL = ['overlap', 'race', 'overtaken', 'overlap-other'];

test.each([
  ['race', 'EFFECT-EXCLUSIVE.stock', /^(commit|abort)$/],
  ['overtaken', 'SAGA-LEAK.stock', /^abort$/],
  ['overlap-other', 'EFFECT-INVARIANT.adds_up', /^another order$/],
])('the request of the fault %s is also a rival, and breaks %s', async (fault, broken, rival) => {
  const others = ALL.filter((each) => each !== fault);
  const { result, schedules, text } = await tested(participant('', others), { only: 'rival', jobs: 1 });
  expect(failedIn(result), text).toContain(broken);
  for (const { at } of schedules.flatMap(({ schedule }) => schedule.steps))
    expect(parsePoint(at).companion).toMatch(rival);
});

test('a participant that takes a lock passes all rivals', async () => {
  const { exitCode, result, text } = await tested(participant('locked'), { only: 'rival', jobs: 1 });
  expect([exitCode, result.oddities], text).toEqual([0, []]);
  expect(result.search?.levels[1]?.ran).toBeGreaterThan(20);
});

test('a participant with one connection is told that its rivals could not begin', async () => {
  const file = { ...participant('', ['overlap', 'race', 'overlap-other']), env: { POOL: '1' } };
  const { exitCode, text } = await tested(file, { only: 'rival', jobs: 1 });
  expect([exitCode, flat(text)], text).toEqual([0, expect.stringContaining('a rival could not begin')]);
});
