/** Ordinary habits of programs with a worker, each under the one schedule at which it matters. The programs are model-written. */
import { describe, expect, test } from 'vitest';
import type { EffectsFile } from '../../../../conformance/roles/index.ts';
import { flat, tester } from '../tested.ts';
import { BANK, CLOCKS, PAY } from './files.ts';
import { played } from './played.ts';

const { tested } = tester();

const shop = (HABITS: string, seconds: number, more: Partial<EffectsFile> = {}): EffectsFile => ({
  ...BANK,
  env: { HABITS, POLL: String(seconds) },
  serve: { run: 'python3 -B habits.py', port: 'env:PORT' },
  worker: 'python3 -B habits.py work',
  database: { kind: 'postgres', env: 'DATABASE_URL', setup: 'psql {database.url} -f habits.sql' },
  services: { bank: { ...BANK.services.bank, ...(HABITS.includes('pings') && { routes: { 'GET /health': {} } }) } },
  actions: { pay: PAY },
  ...more,
});

describe('a declined job is no failure', () => {
  test('if the server is slow to send its 202', async () => {
    expect((await played(shop('slow-response', 0.1), 'refused')).broken).toEqual([]);
  });

  test('if the script that has queued it in a file takes a moment to end', async () => {
    const charge = 'curl -s -X POST -H "Idempotency-Key: k" $BANK_URL/charges';
    const file = {
      ...BANK,
      run: 'touch $HOME/job; sleep 0.3',
      worker: `while sleep 0.02; do if [ -e $HOME/job ]; then ${charge} && rm $HOME/job; fi; done`,
      limits: { rivalMs: 10_000 },
    };
    expect((await played(file, 'refused', 'charge.do#1')).broken).toEqual([]);
  });
});

test('a script that waits for its job, and says done although that was declined, fails', async () => {
  const file = {
    ...BANK,
    run: 'touch $HOME/job; while [ -e $HOME/job ]; do sleep 0.2; done',
    worker: 'while sleep 0.02; do if [ -e $HOME/job ]; then curl -s -X POST $BANK_URL/charges; rm $HOME/job; fi; done',
  };
  expect((await played(file, 'refused', 'charge.do#1')).broken).toEqual(['SAGA-SUCCESS.charge']);
});

describe('a job that the file does not describe gets faults', () => {
  const JOB = 'insert into receipts values (?)';
  const undescribed = (worker: string): EffectsFile => ({
    ...shop('pings', 0, { worker, effects: {}, limits: { repairMs: 15_000 } }),
    always: { 'one-receipt': { sql: 'select id from receipts offset 1' } },
  });
  const pointsOf = async (file: EffectsFile) => (await played(file)).points.map(({ id }) => id).join();

  test.each(['pings', 'has-no-queue'])('if its worker %s', async (habit) => {
    expect(await pointsOf(undescribed(`python3 -B late-receipt.py ${habit}`))).toContain(JOB);
  });
});

describe('a heartbeat is no job', () => {
  test.each(['heartbeat', 'pings'])('so a slow worker with %s still overtakes the commit', async (habit) => {
    const file = shop(`queues-early ${habit}`, 4);
    const run = await played(file, 'rival', 'pay/sql(COMMIT) and the worker#1');
    expect(run.broken).toEqual(['SAGA-SUCCESS.charge']);
  });

  test.each(['heartbeat', 'pings'])('so a worker with %s is not taken for two consumers', async (habit) => {
    const run = await played(shop(habit, 1), 'rival', 'pay/charge.do and another consumer#1');
    expect(run.hasTwoConsumers).toBe(false);
  });

  test('so a worker that has one may poll more slowly than limits.repairMs', () => played(shop('heartbeat', 14)));
});

test.each(CLOCKS)('a worker that begins its job before the commit is even sent overtakes it, %s', async (_, clock) => {
  const file = shop('queues-early slow-commit', 0.05, { ...clock, limits: { rivalMs: 5_000 } });
  const run = await played(file, 'rival', 'pay/sql(COMMIT) and the worker#1');
  expect(run.broken).toEqual(['SAGA-SUCCESS.charge']);
});

test('a slow worker gets a poll for each step of its job', () => played(shop('two-steps', 12)));

test('a job that the harness holds for a race is not missing, however slowly the second worker starts', async () => {
  const slowSecondStart = `flock -n $HOME/leader true || timeout 8 sh -c 'while :; do :; done'`;
  const worker = `${slowSecondStart}; flock $HOME/leader python3 -B habits.py work`;
  const file = shop('', 2, { worker, workers: 2, limits: { repairMs: 3_000 } });
  const run = await played(file, 'rival', 'pay/sql(select id from orders where id = ?) and another consumer#1');
  expect(run.broken).toEqual([]);
});

describe('a second worker', () => {
  const race = (ofSecond: string, more: Partial<EffectsFile> = {}) => {
    const worker = `mkdir $HOME/first || ${ofSecond}; exec python3 -B habits.py work`;
    const file = shop('new-key', 0.1, { worker, workers: 2, ...more });
    return played(file, 'rival', 'pay/charge.do and another consumer#1');
  };

  test.each(CLOCKS)('that sleeps at its start still takes part in the race, %s', async (_, clock) => {
    expect((await race('sleep 3', clock)).broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('that never begins gets a warning', async () => {
    const run = await race('sleep 600', { limits: { repairMs: 2_000 } });
    expect(run.broken).toEqual([]);
    expect(run.warnings.join()).toContain('the second worker sent no statement');
  });
});

describe('a worker that sleeps before its first poll gets the time until its next one', () => {
  const worker = 'sleep 2; exec python3 -B habits.py work';

  test('to do what is missing', async () => {
    expect((await played(shop('next-poll', 16, { worker }), 'request-lost')).broken).toEqual([]);
  });

  test('to charge again', async () => {
    const run = await played(shop('next-poll new-key', 8, { worker }), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });
});

describe('a late retry under a new key is seen', () => {
  const REMOVAL_OF_JOB = 'pay/sql(delete from jobs where id = ?)#1';

  test('if the file gives the worker so long', async () => {
    const run = await played(shop('late-retry', 0.1, { limits: { repairMs: 8_000 } }), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('although the job first repeats a call about another effect', async () => {
    const customer = 'curl -sf -X POST -H "Idempotency-Key: c" $BANK_URL/customers';
    const job = `${customer} && sleep 3 && curl -sf -X POST $BANK_URL/charges && rm $HOME/job`;
    const file: EffectsFile = {
      ...BANK,
      run: 'touch $HOME/job',
      worker: `while sleep 0.1; do if [ -e $HOME/job ]; then ${job}; fi; done`,
      effects: { ...BANK.effects, customer: { at: 'bank', do: 'POST /customers' } },
      limits: { repairMs: 8_000 },
    };
    expect((await played(file, 'reply-lost', 'charge.do#1')).broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('if it is a statement after the charge that has failed', async () => {
    const run = await played(shop('new-key backs-off', 0.1), 'request-lost', REMOVAL_OF_JOB);
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('if the job repeats one write until then', async () => {
    const run = await played(shop('new-key reports', 0.1), 'kill-before', REMOVAL_OF_JOB);
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('if the worker computes until then', async () => {
    const run = await played(shop('new-key labours', 0.1), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('although the worker pings its provider meanwhile', async () => {
    const run = await played(shop('late-retry pings', 0.1, { limits: { settleMs: 1_500 } }), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });
});

test('a job has the time to end after a late retry under its old key', async () => {
  const sql = 'select id from orders where id not in (select id from jobs union select id from receipts)';
  const run = await played(shop('labours slow-receipt', 0.1, { always: { 'has-receipt': { sql } } }), 'reply-lost');
  expect(run.broken).toEqual([]);
});

test('a job that meets a stored error at its second call for ever does not keep the run going', async () => {
  const post = (path: string) => `curl -sf -X POST -H "Idempotency-Key: ${path}" $BANK_URL/${path}`;
  const job = `${post('charges')} && ${post('labels')} && rm $HOME/job`;
  const limits = { calls: 120, repairMs: 1_000 };
  const file: EffectsFile = {
    ...BANK,
    run: 'touch $HOME/job',
    worker: `while sleep 0.1; do if [ -e $HOME/job ]; then ${job}; fi; done`,
    services: { bank: { ...BANK.services.bank, has: ['error-stored'] } },
    effects: { ...BANK.effects, label: { at: 'bank', do: 'POST /labels' } },
    limits,
  };
  const run = await played(file, 'error-stored', 'label.do#1');
  expect(run.points.length).toBeLessThan(limits.calls / 2);
});

describe('a worker that ends with 0', () => {
  test('after each job is started again', async () => {
    const run = await played(shop('one-job', 0.1), 'repeat', 'pay/request#1');
    expect(run.broken).toEqual([]);
    expect(run.warnings.join()).not.toContain('died');
  });

  test('after an hour is started again', async () => {
    const worker = 'timeout 3600 python3 -B habits.py work; exit 0';
    await played(shop('', 3_000, { worker, clock: '3h' }));
  });

  test('at once cannot be tested', async () => {
    const { exitCode, text } = await tested(shop('', 1, { worker: 'true' }));
    expect(exitCode, text).toBe(3);
    expect(flat(text)).toContain('the worker exited with 0');
  });
});
