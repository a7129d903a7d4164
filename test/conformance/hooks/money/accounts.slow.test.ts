import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Accounts, newAccount } from '../../../../conformance/hooks/money/accounts.ts';
import { MAX_LAG_MS } from '../../../../conformance/hooks/record/retries.ts';

test('a ledger is tried again although its first try has taken all the time', async () => {
  let tries = 0;
  async function open() {
    if (++tries === 1) await setTimeout(MAX_LAG_MS + 100);
    if (tries <= 3) throw new Error('The operation was aborted due to timeout');
    return 7;
  }
  const ledger = { open, balance: async () => ({ free: 50 }), act: () => ({}) };
  expect(await new Accounts(ledger, undefined as never, () => 0).idOf(newAccount(50))).toBe(7);
});
