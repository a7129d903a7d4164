/** A server's write is lost on its way, or gets an error from its store. */
import { describe, expect, test } from 'vitest';
import { failedIn, flat, reasonIn, tester, withCodes } from '../tested.ts';
import { mysql, postgres, redis, served } from './files.ts';

const { tested } = tester();

describe.each([
  ['PostgreSQL', postgres(), {}],
  ['MySQL', mysql(), {}],
  ['Redis', redis(), {}],
  ['Redis in a transaction', redis(), { IN_MULTI: '1' }],
])('on %s', (_, store, env) => {
  const entry = (STYLE: string, only: string) =>
    tested({ ...served('entry.mjs', { STYLE, ...env }), ...store }, { only, jobs: 1 });

  test.each([
    ['swallows', 'request-lost', 'the request was lost'],
    ['swallows-servers', 'error-before', 'the server gave an error'],
  ])('a server that %s fails under %s', async (style, fault, cause) => {
    const { result, text } = await entry(style, fault);
    expect([failedIn(result), reasonIn(result, 'EFFECT-ACK.entry')], text).toEqual([
      ['EFFECT-ACK.entry'],
      'lost/write',
    ]);
    expect(flat(text)).toContain(cause);
  });

  test.each(['reports', 'retries'])('one that %s passes both', async (style) => {
    const { exitCode, result, text } = await entry(style, 'request-lost,error-before');
    expect([exitCode, result.search?.levels[1]?.ran], text).toEqual([0, 2]);
  });
});

test('an error at COMMIT PREPARED leaves the branch in doubt', async () => {
  const prepared = (STYLE: string) =>
    tested({ ...served('prepared.mjs', { STYLE }), ...postgres() }, { only: 'error-before,request-lost', jobs: 1 });
  const { result, text } = await prepared('trusts-errors');
  expect(failedIn(result), text).toContain('SAGA-LEAK.prepared-transaction');
  expect(withCodes({ result, text })).toMatch(/\[left\/prepared .*"commit prepared \?" \(the server gave an error/);
  const twin = await prepared('right');
  expect(twin.exitCode, twin.text).toBe(0);
});

test('a read of MySQL that finds nothing is shown as that', async () => {
  const file = { ...served('entry.mjs', { STYLE: 'reads-first' }), ...mysql('id varchar(99)') };
  const { result, text } = await tested(file, { only: 'rival', jobs: 1 });
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.entry']);
  expect(flat(text)).toContain('where id = ?" (no row)');
});

test.each([
  ['pipeline', []],
  ['pieces', []],
  ['transaction', []],
  ['mark-first', ['EFFECT-ACK.entry']],
])('a Redis that has become a replica also refuses the writes that are on their way: %s', async (STYLE, failed) => {
  const { exitCode, result, text } = await tested(
    { ...served('pipeline.mjs', { STYLE }), ...redis() },
    { only: 'error-before', jobs: 1 },
  );
  expect([exitCode, failedIn(result)], text).toEqual([failed.length, failed]);
});
