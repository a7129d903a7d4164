/** Jobs that retry late, each under the one schedule at which that matters. */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { BANK } from './files.ts';
import { shop } from './habits.ts';
import { played } from './played.ts';

describe('a late retry under a new key is seen', () => {
  const REMOVAL_OF_JOB = 'pay/sql(delete from jobs where id = ?)#1';

  test('if it comes after a backoff', async () => {
    const run = await played(shop('late-retry', 0.1), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('although the job first repeats a call about another effect', async () => {
    const customer = 'curl -sf -X POST -H "Idempotency-Key: c" $BANK_URL/customers';
    const job = `${customer} && sleep 3 && curl -sf -X POST $BANK_URL/charges && rm $HOME/job`;
    const file: OlderFile = {
      ...BANK,
      run: 'touch $HOME/job',
      worker: `while sleep 0.1; do if [ -e $HOME/job ]; then ${job}; fi; done`,
      effects: { ...BANK.effects, customer: { at: 'bank', do: 'POST /customers' } },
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
    const run = await played(shop('late-retry pings', 0.1), 'reply-lost');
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
  /** The job retries once at each step of the clock, and two days have about 120 steps. */
  const limits = { calls: 300, repairMs: 1_000 };
  const file: OlderFile = {
    ...BANK,
    run: 'touch $HOME/job',
    worker: `while sleep 0.1; do if [ -e $HOME/job ]; then ${job}; fi; done`,
    services: { bank: { ...BANK.services.bank, has: ['error-stored'] } },
    effects: { ...BANK.effects, label: { at: 'bank', do: 'POST /labels' } },
    limits,
  };
  const run = await played(file, 'error-stored', 'label.do#1');
  expect(run.broken).not.toContain('EFFECT-ENDS');
  expect(run.points.filter(({ faults }) => faults.length > 0).length).toBeLessThan(limits.calls / 2);
});
