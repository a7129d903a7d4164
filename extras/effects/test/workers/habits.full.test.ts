/** Ordinary habits of programs with a worker, each under the one schedule at which it matters. The programs are model-written. */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { flat, tester } from '../tested.ts';
import { BANK } from './files.ts';
import { shop } from './habits.ts';
import { played } from './played.ts';

const { tested } = tester();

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
  const undescribed = (worker: string): OlderFile => ({
    ...shop('pings', 0, { worker, effects: {}, limits: { repairMs: 15_000 } }),
    always: { 'one-receipt': { sql: 'select id from receipts offset 1' } },
  });
  const pointsOf = async (file: OlderFile) => (await played(file)).points.map(({ id }) => id).join();

  test.each(['pings', 'has-no-queue'])('if its worker %s', async (habit) => {
    expect(await pointsOf(undescribed(`python3 -B late-receipt.py ${habit}`))).toContain(JOB);
  });
});

describe('a worker that ends with 0', () => {
  test('after each job is started again', async () => {
    const run = await played(shop('one-job', 0.1), 'repeat', 'pay/request#1');
    expect(run.broken).toEqual([]);
    expect(JSON.stringify(run.warnings)).not.toContain('died');
  });

  test('after an hour is started again', async () => {
    const worker = 'timeout 3600 python3 -B habits.py work; exit 0';
    await played(shop('', 3_000, { worker, clock: '3h' }));
  });

  test('at once cannot be tested', async () => {
    const { exitCode, text } = await tested(shop('', 1, { worker: 'true' }));
    expect(exitCode, text).toBe(3);
    expect(flat(text)).toContain('worker did not start: it exited with 0');
  });
});
