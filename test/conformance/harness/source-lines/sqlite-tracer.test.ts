/** Every way in which `node:sqlite` runs a statement is traced, with its values, its rows and its line. */
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { SourceLog } from '../../../../conformance/harness/source-lines/source-log.ts';
import { valuesIn } from '../../../../conformance/hooks/record/statements.ts';
import { SqliteLog } from '../../../../conformance/hooks/stores/sqlite-log.ts';
import { inFolder } from '../../hooks/run.ts';

const SELECT = 'SELECT pin, n FROM cards WHERE n > ?';
const SENT = { name: 'n >', value: expect.stringMatching(/^0(\.0)?$/), type: 'number' };
const ROW = [
  { name: 'pin', value: '4839', type: 'text' },
  { name: 'n', value: '1', type: 'number' },
];

function traced(work: (db: DatabaseSync) => () => unknown) {
  return inFolder(async (folder) => {
    using db = new DatabaseSync(':memory:');
    db.exec("CREATE TABLE cards (pin TEXT, n INTEGER); INSERT INTO cards VALUES ('4839', 1), ('4840', 2)");
    const [log, records, run] = [new SourceLog(folder), new SqliteLog(), work(db)];
    try {
      log.inside(run);
      return log.takeStatementsOfSqlite().map((entry) => records.recordOf(entry));
    } finally {
      log.close();
    }
  });
}

const earlier = (db: DatabaseSync) => db.prepare(SELECT);

test.each<[string, number, (db: DatabaseSync) => () => unknown]>([
  ['get', 1, (db) => () => db.prepare(SELECT).get(0)],
  ['all', 2, (db) => () => db.prepare(SELECT).all(0)],
  ['iterate', 2, (db) => () => [...db.prepare(SELECT).iterate(0)]],
  ['an iterator that is left early', 1, (db) => () => db.prepare(SELECT).iterate(0).next()],
  [
    'a statement that was prepared before the trace',
    2,
    (db, statement = earlier(db)) =>
      () =>
        statement.all(0),
  ],
  ['get of a tag store', 1, (db) => () => db.createTagStore().get`SELECT pin, n FROM cards WHERE n > ${0}`],
  ['all of a tag store', 2, (db) => () => db.createTagStore().all`SELECT pin, n FROM cards WHERE n > ${0}`],
  [
    'iterate of a tag store',
    2,
    (db) => () => [...db.createTagStore().iterate`SELECT pin, n FROM cards WHERE n > ${0}`],
  ],
])('%s', async (_, rowCount, work) => {
  const [record, ...others] = await traced(work);
  expect(others).toEqual([]);
  expect(record).toMatchObject({
    kind: 'read',
    response: { rowCount },
    frames: expect.arrayContaining([expect.objectContaining({ file: import.meta.filename })]),
  });
  expect(record && valuesIn(record.contents())).toEqual([SENT, ...ROW]);
});

test('a write and an error of a tag store belong to the transaction that exec has begun', async () => {
  const records = await traced((db) => () => {
    const sql = db.createTagStore();
    db.exec('BEGIN');
    sql.run`UPDATE cards SET n = ${3}`;
    expect(() => sql.run`UPDATE cards SET n = abs(${-(2n ** 63n)})`).toThrow();
  });
  expect(records.map(({ response }) => response?.rowCount ?? response?.kind)).toEqual(['ok', 2, 'error']);
  expect(new Set(records.map(({ transaction }) => transaction)).size).toBe(1);
});
