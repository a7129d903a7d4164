import { expect, test } from 'vitest';
import { isStatement } from '../../../../conformance/hooks/record/report-step.ts';
import { ACCOUNT, Script } from './script.ts';

const WRONG_BALANCE = { hook: 'post', code: 'hooks/wrong-balance' } as const;
const DEBIT = 'UPDATE accounts SET held = 0 WHERE name = $1';
const JOURNAL = 'INSERT INTO journal VALUES ($1)';
const OUTBOX = 'INSERT INTO outbox VALUES ($1)';
const ERROR = { effect: 'never', reply: 'conflict', text: '' } as const;

/** The journal is written on `ofJournal`, and the transaction is on the connection `a`. */
function post(script: Script, key: string, ofJournal: string, fails = false): void {
  script.sql('a', 'BEGIN');
  script.sql('a', DEBIT, { parameters: [ACCOUNT] });
  script.sql(ofJournal, JOURNAL, { parameters: [key] });
  script.sql('a', OUTBOX, { parameters: [key], ...(fails && { fault: ERROR }) });
  script.sql('a', fails ? 'ROLLBACK' : 'COMMIT');
}

/** Returns the script of a post that makes these tries. */
function scriptOf(ofJournal: string, ...failures: readonly boolean[]) {
  const script = new Script();
  const order = script.order();
  const end = script.call('post', order);
  for (const fails of failures) post(script, order.key, ofJournal, fails);
  end('done');
  return { script, order };
}

function reportOf(ofJournal: string, ...failures: readonly boolean[]): readonly string[] {
  const [control, { script, order }] = [scriptOf(ofJournal, false), scriptOf(ofJournal, ...failures)];
  script.control = control.script.stepList(WRONG_BALANCE, control.order).steps.filter(isStatement);
  return script.report(WRONG_BALANCE, order);
}

test('the write that has outlived its rollback is marked, and each write says whether it has lasted', () => {
  expect(reportOf('pool', true, false).slice(0, 5)).toEqual([
    "post(key-1)  BEGIN; UPDATE accounts SET held = 0 WHERE name = 'account-1' → 1 row, undone later",
    "> post(key-1)  INSERT INTO journal VALUES ('key-1') → 1 row, COMMITTED outside the open transaction",
    "post(key-1)  INSERT INTO outbox VALUES ('key-1') → FAULT: it fails with an error",
    'post(key-1)  ROLLBACK',
    "post(key-1)  BEGIN; UPDATE accounts SET held = 0 WHERE name = 'account-1' → 1 row",
  ]);
});

test('if no write is too many, the first one that is missing is marked', () => {
  expect(reportOf('a', true)[0]).toMatch(/^> .*UPDATE accounts.*undone later$/);
});

test('a failed write is marked if the call has gone on to its COMMIT', () => {
  const control = scriptOf('a', false);
  const script = new Script();
  const order = script.order();
  const end = script.call('post', order);
  script.sql('a', 'BEGIN');
  script.sql('a', DEBIT, { parameters: [ACCOUNT] });
  script.sql('a', OUTBOX, { parameters: [order.key], fault: ERROR });
  script.sql('a', 'COMMIT', { response: { kind: 'other', text: 'ROLLBACK' } });
  end('done');
  script.control = control.script.stepList(WRONG_BALANCE, control.order).steps.filter(isStatement);
  expect(script.report(WRONG_BALANCE, order)).toContainEqual(expect.stringMatching(/^> .*INSERT INTO outbox/));
});

test.each([
  ['expires_at < now()', /^> reserve.*INSERT INTO holds/],
  ['created_at < $2', /^> background {2}UPDATE holds/],
])('a sweep by "%s" that ends a hold early has its mark', (condition, marked) => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', 'INSERT INTO holds (key, expires_at) VALUES ($1, now() + 900)', { parameters: [order.key] });
  end('done');
  script.history.add({ type: 'note', kind: 'timer', text: 'an hour passes', about: undefined });
  script.sql('job', `UPDATE holds SET state = 0 WHERE key = $1 AND ${condition}`, { parameters: [order.key, '7'] });
  const report = script.report({ hook: 'reserve', code: 'hooks/hold-ends-early' }, order);
  expect(report).toContainEqual(expect.stringMatching(marked));
});

test('a release that sends the same statements as a sweep is named, if it has sent nothing else', () => {
  const script = new Script();
  const order = script.order();
  const freeHold = (connection: string) =>
    script.sql(connection, 'UPDATE holds SET state = 0 WHERE key = $1', { parameters: [order.key] });
  script.call('reserve', order)('done');
  freeHold('job');
  const end = script.call('release', order);
  freeHold('a');
  end('done');
  expect(script.report(WRONG_BALANCE, order)).toContainEqual(expect.stringMatching(/^> release.*UPDATE holds/));
});

test.each([
  [1, /^> .*INSERT INTO earnings/],
  [0, /^> .*DELETE FROM pending/],
])('a wrong sum of the payees marks the write to their books, if a later one changes %i rows', (rowCount, marked) => {
  const script = new Script();
  const order = script.order();
  const end = script.call('post', order);
  script.sql('a', DEBIT, { parameters: [ACCOUNT] });
  script.sql('a', 'INSERT INTO earnings VALUES ($1, $2)', { parameters: [order.key, '975'] });
  const response = { kind: 'other', text: '', rowCount } as const;
  script.sql('a', 'DELETE FROM pending WHERE key = $1', { parameters: [order.key], response });
  script.sql('a', OUTBOX, { parameters: [order.key] });
  end('done');
  const report = script.report({ ...WRONG_BALANCE, books: 'received' }, order);
  expect(report).toContainEqual(expect.stringMatching(marked));
});

test('a wrong sum of the payees marks the stopped write of a job, although calls have followed', () => {
  const script = new Script();
  const order = script.order();
  script.call('reserve', order)('done');
  script.history.add({ type: 'job interrupted', order, job: { job: 'timed', after: 'error', hasRivalOfKey: false } });
  script.hold('job', 'UPDATE payees SET n = n + 5')();
  script.call('release', order)('done');
  const report = script.report({ ...WRONG_BALANCE, books: 'received' }, order);
  expect(report).toContainEqual(expect.stringMatching(/^> .*UPDATE payees/));
});

test('without a control run, the write to the balance is marked, and not the outbox after it', () => {
  const script = new Script();
  const order = script.order();
  script.call('reserve', order)('done');
  script.sql('job', 'UPDATE accounts SET held = held - amount FROM holds WHERE key = $1', { parameters: [order.key] });
  script.sql('job', OUTBOX, { parameters: [order.key] });
  expect(script.report(WRONG_BALANCE, order)).toContainEqual(expect.stringMatching(/^> background {2}UPDATE accounts/));
});

test('a sweep is marked, although the balance after it was one of those that an expired hold allows', () => {
  const script = new Script();
  const order = script.order();
  script.call('reserve', order)('done');
  script.history.add({ type: 'note', kind: 'timer', text: 'a day passes', about: undefined });
  script.sql('job', DEBIT, { parameters: [ACCOUNT] });
  script.history.add({ type: 'hold is over', order });
  script.history.add({ type: 'balance right', order });
  script.call('release', order)('done');
  expect(script.report(WRONG_BALANCE, order)).toContainEqual(expect.stringMatching(/^> background {2}UPDATE accounts/));
});

test('the statements of a top-up are named so, although a call for the account is open', () => {
  const script = new Script();
  const order = script.order();
  script.history.add({ type: 'note', kind: 'fault', text: 'ledger.deposit begins', about: undefined });
  script.sql('top-up', 'BEGIN');
  const resume = script.hold('top-up', DEBIT, { parameters: [ACCOUNT] });
  const end = script.call('post', order);
  resume();
  script.sql('top-up', 'UPDATE accounts SET free = 9 WHERE name = $1', { parameters: [ACCOUNT] });
  script.sql('top-up', 'COMMIT');
  end('done');
  script.history.add({ type: 'note', kind: 'fault', text: 'ledger.deposit adds 9', about: undefined, topUpBeganAt: 0 });
  expect(script.report(WRONG_BALANCE, order)).toContainEqual(
    expect.stringMatching(/^> top-up {2}UPDATE accounts SET free/),
  );
});
