import { expect, it } from 'vitest';
import { only, tester } from '../tested.ts';
import { BASE } from './files.ts';

const { tested } = tester();

it.each([
  [['book'], 0],
  [undefined, 1],
])('an undo overtakes only what it need not wait for: after %j, exit code %i', async (after, code) => {
  const { exitCode, text } = await tested({
    ...BASE,
    serve: { run: 'python3 seats.py', port: 'env:PORT' },
    actions: {
      book: { call: 'PUT /{order}', makes: 'seat' },
      cancel: { call: 'DELETE /{order}', undoes: 'seat', after },
    },
    books: { seat: { call: 'GET /{order}', state: '/state', stands: ['booked'] } },
    limits: { settleMs: 30 },
    ...only('overtaken', 'repeat'),
  });
  expect(exitCode, text).toBe(code);
});
