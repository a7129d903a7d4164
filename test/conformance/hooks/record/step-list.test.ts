/** Which statements a report shows, whom it names for each, and which step it marks. */
import { expect, test } from 'vitest';
import { ACCOUNT, Script } from './script.ts';

const WRONG_BALANCE = { hook: 'reserve', code: 'hooks/wrong-balance' } as const;
const READ = 'SELECT free FROM accounts WHERE name = $1';
const WRITE = 'UPDATE accounts SET free = $2 WHERE name = $1';
const HOLD = 'INSERT INTO holds VALUES ($1)';
const BEFORE = { parameters: [ACCOUNT], row: { free: '1000' } };
const AFTER = { parameters: [ACCOUNT, '900'] };

test('a lost update shows both reads, and marks the write that has overwritten the other', () => {
  const script = new Script();
  const [first, second] = [script.order(), script.order()];
  const endFirst = script.call('reserve', first);
  script.sql('a', 'BEGIN');
  script.sql('a', READ, BEFORE);
  const resume = script.hold('a', WRITE, AFTER);
  const endSecond = script.call('reserve', second);
  script.sql('b', READ, BEFORE);
  script.sql('b', WRITE, AFTER);
  endSecond('done');
  resume();
  script.sql('a', HOLD, { parameters: [first.key] });
  script.sql('a', 'COMMIT');
  endFirst('done');
  expect(script.report(WRONG_BALANCE, first)).toEqual([
    "reserve(key-1)  BEGIN; SELECT free FROM accounts WHERE name = 'account-1' → 1000",
    "reserve(key-2)  SELECT free FROM accounts WHERE name = 'account-1' → 1000",
    "reserve(key-2)  UPDATE accounts SET free = 900 WHERE name = 'account-1' → 1 row",
    'reserve answers done for key-2',
    "> reserve(key-1)  UPDATE accounts SET free = 900 WHERE name = 'account-1' → 1 row",
    "reserve(key-1)  INSERT INTO holds VALUES ('key-1') → 1 row; COMMIT",
    'reserve answers done for key-1',
  ]);
});

test('a statement that two open calls may have sent names neither', () => {
  const script = new Script();
  const [first, second] = [script.order(), script.order()];
  const ends = [script.call('reserve', first), script.call('reserve', second)];
  script.sql('a', WRITE, AFTER);
  for (const end of ends) end('done');
  expect(script.report(WRONG_BALANCE, first)).toContain(
    "> connection 1  UPDATE accounts SET free = 900 WHERE name = 'account-1' → 1 row",
  );
});

test('a lookup is not named for a transaction that has only an account', () => {
  const script = new Script();
  const order = script.order();
  script.call('reserve', order)('done');
  const end = script.call('lookUp', order);
  script.sql('job', WRITE, AFTER);
  end('absent');
  expect(script.report(WRONG_BALANCE, order).join('\n')).toContain('> connection 1  UPDATE accounts');
});

test('a reversal is named for a statement that has only the key of its payment', () => {
  const script = new Script();
  const payment = script.order();
  script.call('post', payment)('done');
  const reversal = script.order({ parent: payment });
  const end = script.call('post', reversal);
  script.sql('a', 'DELETE FROM payments WHERE key = $1', { parameters: [payment.key] });
  end('done');
  expect(script.report(WRONG_BALANCE, reversal).join('\n')).toMatch(/\(key-2\) {2}DELETE FROM payments/);
});

test('a call is not named for a write after its response, although that transaction began during the call', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('timer', 'BEGIN');
  end('done');
  script.sql('timer', 'DELETE FROM holds WHERE key = $1', { parameters: [order.key] });
  expect(script.report(WRONG_BALANCE, order).join('\n')).toMatch(/background .*DELETE FROM holds/);
});

test('a call with work of its own is not named for a transaction that a job is known to send', () => {
  const script = new Script();
  const order = script.order();
  const settle = (): void => script.sql('job', 'DELETE FROM outbox WHERE key = $1', { parameters: [order.key] });
  script.call('reserve', order)('done');
  settle();
  const end = script.call('post', order);
  script.sql('post', 'INSERT INTO outbox VALUES ($1)', { parameters: [order.key] });
  settle();
  end('done');
  const report = script.report(WRONG_BALANCE, order).join('\n');
  expect(report).toMatch(/background {2}DELETE.*> connection 1 {2}DELETE/s);
});

test.each([
  [{ anon_1: '998092', anon_2: '0' }, 'anon_1 998092, anon_2 0'],
  [{ Account_free: '998092', Account_held: '0' }, 'free 998092, held 0'],
])('the row %j is shown as %s', (row, shown) => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', 'SELECT * FROM holds WHERE key = $1', { parameters: [order.key], row });
  end('done');
  expect(script.report(WRONG_BALANCE, order).join('\n')).toContain(`→ ${shown}`);
});

test('a sweep is shown, and polls, settings and the work for other keys are not', () => {
  const script = new Script();
  const other = script.order();
  script.history.add({ type: 'experiment' });
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', 'SET search_path = shop');
  script.sql('b', 'SELECT id FROM jobs');
  end('done');
  script.sql('b', 'SELECT id FROM jobs');
  script.sql('b', HOLD, { parameters: [other.key] });
  script.sql('b', 'DELETE FROM holds WHERE age > 60');
  expect(script.report(WRONG_BALANCE, order)).toEqual([
    'kit calls reserve for key-2',
    'reserve answers done for key-2',
    '> background  DELETE FROM holds WHERE age > 60 → 1 row',
  ]);
});

test('if money is missing, the statement that has met the fault is marked', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', 'BEGIN');
  script.sql('a', HOLD, { parameters: [order.key] });
  script.sql('a', 'COMMIT', { fault: { effect: 'never', reply: 'conflict', text: '' } });
  end('done');
  expect(script.report({ ...WRONG_BALANCE, moved: 'too little' }, order)).toContain(
    '> reserve(key-1)  COMMIT → FAULT: it fails with an error',
  );
});

test('an ORM updates rows by their ids, and the update of the account is marked, not that of the hold or a heartbeat', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', 'BEGIN');
  script.sql('a', 'SELECT id FROM holds WHERE key = $1', { parameters: [order.key], row: { id: '3' } });
  for (const text of ['UPDATE accounts SET free = 9 WHERE id = 7', 'UPDATE holds SET n = 1 WHERE id = 3', 'COMMIT'])
    script.sql('a', text);
  end('done');
  for (let beat = 0; beat < 50; beat++) script.sql('b', `UPDATE workers SET beat = ${beat}`);
  const report = script.report(WRONG_BALANCE, order);
  expect(report).toContain('> reserve(key-1)  UPDATE accounts SET free = 9 WHERE id = 7 → 1 row');
  expect(report.filter((line) => line.includes('workers'))).toHaveLength(2);
});

test('a write that was rolled back is not marked', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', HOLD, { parameters: [order.key] });
  for (const text of ['BEGIN', WRITE, 'ROLLBACK']) script.sql('a', text, AFTER);
  end('done');
  expect(script.report(WRONG_BALANCE, order)[0]).toBe("> reserve(key-1)  INSERT INTO holds VALUES ('key-1') → 1 row");
});

test('if a hold ends during a wait, the wait is marked, and not the release of another key', () => {
  const script = new Script();
  const [held, other] = [script.order(), script.order()];
  script.call('reserve', held)('done');
  script.history.add({ type: 'note', kind: 'timer', text: 'an hour passes', about: undefined });
  const end = script.call('release', other);
  script.sql('a', WRITE, AFTER);
  end('done');
  expect(script.report({ hook: 'reserve', code: 'hooks/hold-ends-early' }, other)).toContain('> an hour passes');
});

test('a wrong response is marked itself', () => {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', HOLD, { parameters: [order.key], response: { kind: 'error', text: 'error 23505' } });
  end('refused');
  expect(script.report({ hook: 'reserve', code: 'hooks/refused-without-reason' }, order)).toEqual([
    "reserve(key-1)  INSERT INTO holds VALUES ('key-1') → error 23505 (duplicate key)",
    '> reserve answers refused for key-1',
  ]);
});

const KEY = 'a'.padEnd(32, '1');
const AS_UUID = 'a1111111-1111-1111-1111-111111111111';

function wordsOf(text: string, parameters: readonly (string | null)[], isVerbose = false): string | undefined {
  const script = new Script();
  const order = script.order();
  const end = script.call('reserve', order);
  script.sql('a', `${text} WHERE k = '${KEY}'`, { parameters });
  end('done');
  return /^> \S+ {2}(.*) WHERE/.exec(script.report(WRONG_BALANCE, order, isVerbose)[0] ?? '')?.[1];
}

test.each([
  ["UPDATE t SET a = 'hunter2', b = $1", ['hunter3'], 'UPDATE t SET a = ?, b = ?'],
  ["UPDATE t SET a = E'it\\'s', b = $x$ hunter2 $x$ /* hunter3 */", [], 'UPDATE t SET a = ?, b = ?'],
  ['UPDATE t SET a = 4242424242424242, b = $1', ['4242424242424242'], 'UPDATE t SET a = ?, b = ?'],
  ['UPDATE t SET a = $2, b = $1, c = $3', ['-19.01', 'true', null], 'UPDATE t SET a = true, b = -19.01, c = NULL'],
  [
    'UPDATE t SET a = $1, b = $2',
    [AS_UUID, `{"k":"${KEY}","pin":"hunter2"}`],
    "UPDATE t SET a = 'key-1', b = '…key-1…'",
  ],
  ['UPDATE "t" SET "a" = "t"."a" + 1', [], 'UPDATE t SET a = a + 1'],
])('%s with %j is shown as %s', (text, parameters, shown) => {
  expect(wordsOf(text, parameters)).toBe(shown);
});

test('verbose shows every value that is not too long', () => {
  expect(wordsOf("UPDATE t SET a = 'held', b = $1, c = $2", ['open', 'x'.repeat(301)], true)).toBe(
    "UPDATE t SET a = 'held', b = 'open', c = ?",
  );
});
