/** A report shows the statement that has failed, tells states apart, and has a fix only for a mistake that its trace shows. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { flat, reasonIn, tester } from '../tested.ts';
import { fileOf, storeOf } from './files.ts';

const { tested, written } = tester();

test(
  "effects/kinds/recovery: a branch in doubt comes with the recovery's statement that has failed",
  KNOWN,
  async () => {
    const { result, text } = await tested(fileOf('recovery'), { only: 'kill-after', jobs: 1, failFast: true });
    expect(reasonIn(result, 'SAGA-LEAK.prepared-transaction'), text).toBe('left/misnamed-branch');
    expect(text).toMatch(/^> +\d+ .*rollback prepared \?: error 42704/m);
    const twin = await tested(fileOf('recovery', true), { only: 'kill-after', jobs: 1 });
    expect(twin.exitCode, twin.text).toBe(0);
  },
);

test('effects/kinds/declined: a step that is not undone after a refusal gets that fix', KNOWN, async () => {
  const { result, text } = await tested(fileOf('declined'), { only: 'refused', jobs: 1 });
  expect(reasonIn(result, 'EFFECT-INVARIANT.points'), text).toBe('edge/not-undone');
  const twin = await tested(fileOf('declined', true), { only: 'refused', jobs: 1 });
  expect(twin.exitCode, twin.text).toBe(0);
});

function saga(MISTAKE: string, isFixed: boolean) {
  const { services, ...file } = fileOf('declined', isFixed);
  const paid = { sql: 'select id from purchases where paid = 1', value: 30 };
  return {
    ...file,
    services: { ...services, shop: { run: 'node saga.mjs', port: 'env:PORT', env: { MISTAKE } } },
    actions: { buy: { call: 'POST /purchases/{order}', idempotent: false } },
    always: { points: { sum: [{ sql: 'select points from wallet', value: '/points' }, paid] } },
  };
}

test.each([
  ['writes', 'kill-after', 'shop>db sql(update wallet set points = points - ?)', 'edge/separate-writes'],
  ['restart', 'kill-after', 'charge.do', 'edge/not-resumed'],
  ['error', 'reply-lost', 'charge.do', 'edge/taken-for-failed'],
])(
  'effects/kinds/saga, which stays half done by its %s, gets the fix for that, which repairs it',
  KNOWN,
  async (mistake, fault, place, code) => {
    const steps = [{ at: `buy/${place}#1`, fault }];
    const failure = {
      format: 'composite-finality/effects-failure',
      version: 1,
      target: '',
      breaks: ['EFFECT-INVARIANT.points'],
      steps,
    };
    const options = { schedule: written(failure, `${mistake}.json`), jobs: 1 };
    const { result, text } = await tested(saga(mistake, false), options);
    expect(reasonIn(result, 'EFFECT-INVARIANT.points'), text).toBe(code);
    const twin = await tested(saga(mistake, true), options);
    expect(twin.exitCode, twin.text).toBe(0);
  },
);

const orders = (actions: object) => ({
  ...fileOf('declined'),
  services: {
    shop: { run: 'node states.mjs', port: 'env:PORT' },
    store: storeOf('postgres', 'create table orders (id text primary key, state text, name text)'),
  },
  effects: {},
  always: {},
  actions,
  books: { sale: { sql: "select id from orders where id = '{order}' and state = 'paid'" } },
});

test(
  'effects/kinds/states: statements that differ only in a state are told apart, and other literals stay masked',
  KNOWN,
  async () => {
    const paid = { call: 'POST /paid/{order}', makes: 'sale' };
    const failed = { call: 'POST /failed/{order}', leaves: 'sale' };
    const { text } = await tested(orders({ paid, failed }), { only: 'followed', jobs: 1 });
    expect(flat(text)).toMatch(/with 'paid'.*with 'failed'.* Cause .*with 'failed'.* Passes .*with 'failed'/);
    expect(text).not.toContain('Ada');
  },
);

test('a job that is half done without a fault gets no advice on the file', async () => {
  const ship = { call: 'POST /ship/{order}', pending: { status: 202 }, makes: 'sale' };
  const { result, text } = await tested(orders({ ship }), { only: 'repeat', jobs: 1 });
  expect(reasonIn(result, 'EFFECT-ACK.sale'), text).toBe('served/unfinished');
  expect(text).not.toMatch(/^ +Fix/m);
});

test(
  'effects/kinds/rest, which leaves the rest of an authorization at PayPal, fails, and its twin passes',
  KNOWN,
  async () => {
    const wrong = await tested(fileOf('rest'), { only: 'reply-lost', jobs: 1 });
    expect(reasonIn(wrong.result, 'SAGA-LEAK.pay'), wrong.text).toBe('left/rest');
    const twin = await tested(fileOf('rest', true), { only: 'reply-lost', jobs: 1 });
    expect(twin.exitCode, twin.text).toBe(0);
  },
);
