/** What a coordinator of TCC asks of a participant, and the invariants beside its routes. */
import { expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { BASE, postgres, served } from './files.ts';

const { tested } = tester();

const participant = (STYLE: string) => ({
  ...BASE,
  serve: { run: 'node fenced.mjs', port: 'env:PORT', env: { STYLE } },
  database: postgres('id text primary key, paid int').database,
  redis: { env: 'REDIS_URL' },
  effects: {
    stock: {
      idempotent: true,
      prepare: 'POST /try/{order}',
      commit: 'POST /confirm/{order}',
      abort: 'POST /cancel/{order}',
      list: { call: 'GET /list/{order}', state: '/state', held: ['held'], stands: ['used'], gone: ['released'] },
    },
  },
  always: { 'paid-once': { sql: 'select id from entry where paid > 1' } },
});

test.each([
  ['trusts-its-table', ['SAGA-LEAK.stock']],
  ['pays-twice', ['EFFECT-INVARIANT.paid-once']],
  ['right', []],
])('a participant in the style %s fails %j if a write gets an error', async (style, failed) => {
  const { result, exitCode, text } = await tested(participant(style), { only: 'error-before', jobs: 1 });
  expect([failedIn(result), exitCode], text).toEqual([failed, failed.length]);
});

test.each([
  ['entry', 0],
  ['never', 1],
])('allOrNone beside actions compares the book entry with %s', async (name, exitCode) => {
  const { database, books } = postgres();
  const other = { sql: `${books.entry.sql}${name === 'never' ? ' and false' : ''}` };
  const file = {
    ...served('entry.mjs', {}),
    actions: {
      write: { call: 'POST /entries/{order}', makes: 'entry' },
      other: { call: 'POST /entries/{order}', makes: ['entry', 'other'] },
    },
    database,
    books: { ...books, other },
    allOrNone: ['entry', 'other'],
  };
  const { result, text, ...ended } = await tested(file, { only: 'repeat', jobs: 1 });
  expect([ended.exitCode, failedIn(result)], text).toEqual([exitCode, exitCode === 0 ? [] : ['EFFECT-ALL-OR-NONE']]);
});
