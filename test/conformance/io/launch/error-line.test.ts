import { expect, test } from 'vitest';
import { errorLineOf } from '../../../../conformance/io/launch/error-line.ts';

test.each([
  [
    '/app/pg/errors.js:45\n    Error.captureStackTrace(err);\n    ^\n\n',
    'error: relation "a" does not exist',
    '\n    at x {\n  table: undefined\n}\n\nNode.js v26',
  ],
  ['', "Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'pg'", '\n    at resolve'],
  [
    'Traceback (most recent call last):\n  File "m.py", line 2\n    raise error: x\n',
    'psycopg.errors.UndefinedTable: no a',
    '\nLINE 1: …\n',
  ],
  ['CREATE TABLE\n', 'psql:schema.sql:3: ERROR:  syntax error', '\nLINE 1: CREAT\n        ^\n'],
  ['', "ERROR 1146 (42S02) at line 1: Table 'a' doesn't exist", '\nBye'],
  ['', 'Exception in thread "main" java.sql.SQLException: no a', '\n\tat Main.main(Main.java:3)\n'],
  ['', 'panic: no a', '\n\ngoroutine 1 [running]:\nexit status 2\n'],
  ['migrating\n', 'sh: 1: knex: not found', '\n'],
])('after %j, the error line is %j', (before, line, after) => {
  expect(errorLineOf(before + line + after)).toBe(line);
});
