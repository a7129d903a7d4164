import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { StatementWatch } from '../../../../../conformance/hooks/stores/sql/statement-watch.ts';

test.each([
  ['BEGIN ISOLATION LEVEL SERIALIZABLE', false, 'begins it'],
  ['CALL pay_and_commit(1)', true, undefined],
  ['SELECT free FROM accounts', true, 'continues it'],
  ['UPDATE accounts SET free = 1', true, 'continues it'],
  ['UPDATE accounts SET free = 1', false, undefined],
  ['SELECT free FROM accounts', false, undefined],
  ['COMMIT', true, undefined],
  ['BEGIN; UPDATE accounts SET free = 1; COMMIT;', false, undefined],
  ['UPDATE accounts SET free = 1; COMMIT; BEGIN', true, undefined],
  ["PREPARE TRANSACTION 'order-1'", true, undefined],
  ["XA COMMIT 'order-1' ONE PHASE", true, undefined],
])('%s, with an open transaction: %s, has this place in a transaction: %s', async (text, isInTransaction, place) => {
  const watch = new StatementWatch({ kind: 'postgres' });
  const { onStatement: deal } = watch.watchConnection(new Socket(), new Socket(), () => {});
  const send = async () => ({ kind: 'other', text: '' }) as const;
  const steps = await watch.barrier.stepsDuring(async () => deal({ text, isInTransaction, send } as never));
  expect(steps.map(({ inTransaction }) => inTransaction)).toEqual([place]);
});
