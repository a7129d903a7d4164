/** A statement is spared its faults only if it is known to be harmless. Each wrong program fails however it spells its writes. */
import { describe, expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { MARIADB, postgres, redis, served } from './files.ts';

const { tested } = tester();
const { books } = postgres();

describe('on MySQL', () => {
  const database = { kind: 'mysql', env: 'STORE_URL', setup: `${MARIADB} < hidden-mysql.sql` };
  const search = (STYLE: string, FORM: string, only: string) =>
    tested({ ...served('hidden-mysql.mjs', { STYLE, FORM }), database, books }, { only, failFast: true });

  test.each(['0', '1'])('a kill comes between two procedures that commit (autocommit = %s)', async (form) => {
    const { result, text } = await search('procedures', form, 'kill-after');
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.entry']);
  });

  test.each(['returning id', ''])('a split of XA fails (%j)', async (form) => {
    const { result, text } = await search('splits', form, 'error-before');
    expect(failedIn(result), text).toEqual([expect.stringContaining('EFFECT-ALL-OR-NONE')]);
  });

  test.each(['latin1', 'hex'])('a branch that is left prepared fails (its xid in %s)', async (form) => {
    const { result, text } = await search('abandons', form, 'kill-after');
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.prepared-transaction']);
  });

  test('the report says first that a write with a trigger cannot be held', async () => {
    const { result, text } = await search('trigger', '', 'rival');
    expect(result.unseen[0], text).toContain('a race inside "insert into guarded values (?)"');
  });
});

describe('on PostgreSQL', () => {
  const database = { kind: 'postgres', env: 'STORE_URL', setup: 'psql -qf hidden-postgres.sql $STORE_URL' };
  const search = (env: object, only: string) =>
    tested({ ...served('hidden-postgres.mjs', env), database, books }, { only, failFast: true });
  const QUEUE =
    'with new as (insert into seen values ($1) on conflict do nothing returning id) insert into jobs select id from new';
  const INSIDE_WITH = 'with taken as (delete from jobs returning id) select id from taken';
  const AS_LIST = "with taken as (delete from jobs returning id) select coalesce(json_agg(id), '[]') as ids from taken";

  test.each([INSIDE_WITH, AS_LIST, 'select take() as id', 'delete from jobs returning id'])(
    'the commit after "%s" is no poll if that has taken a job',
    async (TAKE) => {
      const { result, text } = await search({ WRITE: QUEUE, TAKE }, 'kill-after');
      expect(failedIn(result), text).toEqual(['EFFECT-ACK.entry']);
    },
  );

  test.each([INSIDE_WITH, AS_LIST])('a job that is taken by "%s" and done in one transaction passes', async (TAKE) => {
    const { exitCode, text } = await search({ WRITE: QUEUE, TAKE, STYLE: 'right' }, 'kill-after');
    expect(exitCode, text).toBe(0);
  });

  test.each(['id', 'clock_timestamp()'])(
    'the commit of a heartbeat that returns %s is no fault point',
    async (value) => {
      const BEAT = `with beat as (insert into beats values ($1) returning id) select ${value} from beat`;
      const { exitCode, result, text } = await search(
        { WRITE: QUEUE, TAKE: AS_LIST, STYLE: 'right', BEAT },
        'kill-after',
      );
      expect([exitCode, result.search?.levels[1]?.ran], text).toEqual([0, 2]);
    },
  );

  test.each(['insert into entry values ($1)', 'select enter($1)'])(
    'the race in the trigger of "%s" is forced',
    async (WRITE) => {
      const { result, text } = await search({ WRITE }, 'rival');
      expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.entry']);
    },
  );
});

test.each([
  ['another process', '200', 'wrong', ['EFFECT-ACK.entry']],
  ['another process', '1000', 'wrong', ['EFFECT-ACK.entry']],
  ['another process', '200', 'right', []],
  ['the worker', '200', 'wrong', ['EFFECT-ACK.entry']],
])(
  'the heartbeat of %s, every %s ms, spares no write of the same shape (%s)',
  async (sender, BEAT_MS, STYLE, failed) => {
    const isOfWorker = sender === 'the worker';
    const file = {
      ...served(isOfWorker ? 'heartbeat.mjs' : 'heartbeat.mjs beat & node heartbeat.mjs', { BEAT_MS, STYLE }),
      ...(isOfWorker && { worker: 'node heartbeat.mjs beat' }),
      ...redis(),
      actions: { write: { call: 'POST /entries/{order.uuid}' } },
      books: { entry: { run: 'redis-cli -u $STORE_URL get {order.uuid}', count: 'entered' } },
    };
    const { exitCode, result, text } = await tested(file, { only: 'kill-after', jobs: 1 });
    expect([exitCode, failedIn(result), result.search?.levels[1]?.ran], text).toEqual([failed.length, failed, 2]);
  },
);
