/** One rule decides whether a job that was given up has vanished, at every kind of store. */
import { describe, expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { fileOf, storeOf } from './files.ts';

const { tested } = tester();
const OUTAGE = { only: 'down', jobs: 1 };
const TABLES = 'create table jobs (id varchar(99), state text); create table dead (id text)';

function queueAt(store: object, isFixed: boolean, env: object = {}) {
  const { services, ...file } = fileOf('dropped', isFixed);
  return { ...file, services: { api: { run: 'node queues.mjs', port: 'env:PORT', env }, store, bank: services?.bank } };
}

async function expectWarning(file: object): Promise<void> {
  const { exitCode, text } = await tested(file, OUTAGE);
  expect([exitCode, flat(text)]).toEqual([0, expect.stringContaining('was accepted and not done')]);
}

describe.each([
  ['dropped', (isFixed: boolean) => fileOf('dropped', isFixed)],
  ['queues on MariaDB', (isFixed: boolean) => queueAt(storeOf('mysql', TABLES), isFixed)],
  ['queues on Redis', (isFixed: boolean) => queueAt(storeOf('redis'), isFixed)],
  ['queues on RabbitMQ', (isFixed: boolean) => queueAt(storeOf('rabbitmq'), isFixed)],
  ['queues on NATS', (isFixed: boolean) => queueAt(storeOf('nats'), isFixed)],
])('effects/kinds/%s', (_, file) => {
  test('fails if the job is removed without another record', KNOWN, async () => {
    const { result, text } = await tested(file(false), OUTAGE);
    expect(failedIn(result), text).toEqual(['SAGA-SUCCESS.payout']);
  });

  test('has a twin that keeps the job, and gets a warning', () => expectWarning(file(true)));
});

test('a delete that fires a trigger gets a warning', KNOWN, () => {
  const trigger = 'create trigger keep after delete on jobs for each row insert into dead values (old.id)';
  return expectWarning(queueAt(storeOf('mysql', `${TABLES}; ${trigger}`), false));
});

test('so does an acknowledgement at a broker with a route for dead letters', KNOWN, () =>
  expectWarning(queueAt(storeOf('rabbitmq'), false, { DEAD_LETTERS: '1' })),
);

test('effects/kinds/kept, which keeps a failed job in its data folder, gets a warning', KNOWN, () =>
  expectWarning(fileOf('kept')),
);

test.each([
  ['lock-of-request', storeOf('redis')],
  ['lock-of-job', storeOf('redis')],
  ['lock-file', undefined],
])('effects/kinds/parked, which keeps its job and deletes only a lock, gets a warning: %s', KNOWN, (WAY, store) => {
  const { services, ...file } = fileOf('dropped');
  const api = { run: 'node parked.mjs', port: 'env:PORT', env: { WAY, DATA: '{dir}' } };
  return expectWarning({ ...file, services: { api, store, bank: services?.bank } });
});
