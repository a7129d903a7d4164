/** The names and kinds of statements, and the cutting of a stream into messages. */
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { fc, test } from '@fast-check/vitest';
import { expect, it } from 'vitest';
import { onMessages } from '../../../../conformance/harness/stores/relay.ts';
import {
  kindOfSqlShape,
  readsBeforeWriting,
  shortNameOfShape,
  sqlShapeOf,
} from '../../../../conformance/harness/stores/statements.ts';

it.each([
  ["insert into t1 values ('it''s -- secret', 9.5, $3);", 'insert into t1 values (?)', 'write'],
  ['/* trace 77 */ SELECT a\n FROM "t 2" WHERE id IN (1, 2, 3) -- why', 'SELECT a FROM "t 2" WHERE id IN (?)', 'read'],
  ['select * from pay(5)', 'select * from pay(?)', 'write'],
  ['select pay(5)', 'select pay(?)', 'write'],
  ['select 1 from seen', 'select ? from seen', 'read'],
  ['select 1', 'select ?', 'upkeep'],
  ["SET timezone = 'UTC'", 'SET timezone = ?', 'upkeep'],
  ['BEGIN; update t set a = 1', 'BEGIN; update t set a = ?', 'write'],
  ['BEGIN; update t set a = 1; COMMIT', 'BEGIN; update t set a = ?; COMMIT', 'commit'],
])('%s has the shape %s, and is a %s', (text, shape, kind) => {
  expect([sqlShapeOf(text), kindOfSqlShape(sqlShapeOf(text))]).toEqual([shape, kind]);
});

it.each([
  ['postgres', "insert into t values ($a1$it's; end$a1$, $$x$$, E'it\\'s', 'c:\\', $1)", 'insert into t values (?)'],
  ['postgres', 'DECLARE "_curs_1398_1" NO SCROLL CURSOR WITH HOLD FOR select a from t', 'select a from t'],
  ['mysql', `insert into t values ('it\\'s', "a\\"b", 'it''s', 0xA1) # why`, 'insert into t values (?)'],
  ['mysql', 'SET STATEMENT max_statement_time=5 FOR update `t` set a = 1', 'update `t` set a = ?'],
] as const)('in %s, %s has the shape %s', (dialect, text, shape) => expect(sqlShapeOf(text, dialect)).toBe(shape));

it('a value of many megabytes is one value', () => {
  for (const dialect of ['postgres', 'mysql'] as const)
    expect(sqlShapeOf(`insert into t values ('${'x'.repeat(20e6)}')`, dialect)).toBe('insert into t values (?)');
});

const ROUTINES = new Set(['pay', 'trigger on guarded']);

it.each([
  ['select "Pay"(id) from orders', 'write', true],
  ['select ?, pay(?)', 'write', true],
  ['set @paid = pay(?)', 'write', false],
  ['select pg_catalog.pg_advisory_xact_lock(?)', 'write', false],
  ['select get_lock(id, ?) from orders', 'write', false],
  ['select pg_catalog.count(*) from orders', 'read', false],
  ['select a from pg_search_documents', 'read', false],
  ['with recursive tree as (select oid from pg_catalog.pg_type) select * from tree', 'upkeep', false],
  ['insert into t select ? where not exists (select ? from t)', 'write', true],
  ['insert into t values (?) on conflict do nothing', 'write', false],
  ['execute prepared(?)', 'write', true],
  ['call pay(?)', 'write', false],
  ['insert into public."Guarded" values (?)', 'write', true],
  ['select a into archive from t', 'write', false],
])('%s is a %s, and may check and act in one: %s', (shape, kind, expected) => {
  expect([kindOfSqlShape(shape, ROUTINES), readsBeforeWriting(shape, ROUTINES)]).toEqual([kind, expected]);
});

it('two long statements that differ at their end have different short names', () => {
  const [one = '', other = ''] = ['a', 'b'].map((end) =>
    shortNameOfShape(`select ${'column, '.repeat(30)}x from t order by ${'y, '.repeat(30)}${end}`),
  );
  expect(one).not.toBe(other);
  expect(one).toMatch(/^select … from t order by .{40,70}$/);
});

test.prop([fc.array(fc.uint8Array({ minLength: 3, maxLength: 40 })), fc.integer({ min: 1, max: 50 })])(
  'messages come whole, however the stream is cut',
  (bodies, step) => {
    const sent = bodies.map((body) => Buffer.from([body.length + 1, ...body]));
    const [stream, all, got] = [new PassThrough(), Buffer.concat(sent), [] as Buffer[]];
    onMessages(
      stream as unknown as Socket,
      (bytes) => bytes[0],
      (message) => got.push(message),
    );
    for (let from = 0; from < all.length; from += step) stream.emit('data', all.subarray(from, from + step));
    expect(got).toEqual(sent);
  },
);
