/** A cause names the time at the end of a run only if the failure needs that time. */
import { expect, test } from 'vitest';
import { only, tester } from '../tested.ts';

const { tested, written, folder } = tester();

written(
  `import { createServer } from 'node:http';
  const tickets = [];
  createServer((request, response) => {
    const [, , order] = request.url.split('/');
    const sell = () => tickets.push(order);
    if (request.method === 'POST') {
      sell();
      if (process.env.SECOND_TICKET === 'at once') sell();
      else setTimeout(sell, 3_600_000);
    }
    response.end(JSON.stringify(tickets.filter((each) => each === order).map(() => ({ state: 'sold' }))));
  }).listen(Number(process.env.PORT), '127.0.0.1');`,
  'tickets.mjs',
);

async function causeOf(SECOND_TICKET: string, record: object) {
  const file = {
    format: 'composite-finality/effects',
    version: 2,
    cwd: folder,
    serve: { run: 'node tickets.mjs', port: 'env:PORT' },
    env: { SECOND_TICKET },
    clock: '2d',
    effects: {},
    ...record,
    ...only(),
  };
  const { result, text } = await tested(file, { failFast: true, jobs: 1 });
  return result.cases.find(({ finding }) => finding !== undefined)?.finding?.cause ?? expect.fail(text);
}

const BOOK = {
  actions: { buy: { call: 'POST /tickets/{order}', makes: 'ticket' } },
  books: { ticket: { call: 'GET /tickets/{order}', state: '/state', stands: ['sold'] } },
};
const WITH_WRONG_STATE = { ...BOOK, books: { ticket: { ...BOOK.books.ticket, stands: ['paid'], gone: ['sold'] } } };

test('a record that is wrong at once has no time in its cause', async () => {
  expect(await causeOf('at once', WITH_WRONG_STATE)).toMatch(/^buy answered 200\. After that/);
});

test('a record that a timer makes wrong has the time in its cause', async () => {
  expect(await causeOf('by a timer', BOOK)).toMatch(/^buy answered 200; then .* passed\. After that/);
});
