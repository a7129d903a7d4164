/** The bugs of the three wallets, each with the hook and the reason that must be named, and a case that must show it. */
import { expect } from 'vitest';
import type { Conformance } from '../../../runs/library/conformance.ts';
import { blamedIn } from './run.ts';

type Bug = readonly [hook: string, code: string, killedBy: string, statement?: string];

/** Of `file-wallet.ts`. */
export const WALLET_BUGS: Readonly<Record<string, Bug>> = {
  sweeper: ['reserve', 'hold-ends-early', 'time'],
  'sleeping sweeper': ['reserve', 'hold-ends-early', 'time'],
  'sweeps at its start': ['reserve', 'hold-ends-early', 'time'],
  'drops whole days': ['reserve', 'hold-ends-early', 'time'],
  'rounds down to minutes': ['reserve', 'hold-ends-early', 'time'],
  'lazy expiry': ['reserve', 'hold-ends-early', 'time'],
  'expires after a day': ['reserve', 'hold-ends-early', 'time'],
  'expires after a week': ['reserve', 'hold-ends-early', 'time'],
  'expires after 30 days': ['reserve', 'hold-ends-early', 'time'],
  'looks past holds of two weeks': ['reserve', 'hold-ends-early', 'time'],
  'accepts an hour too much': ['reserve', 'hold-ends-early', 'time'],
  'timer for each hold': ['reserve', 'hold-ends-early', 'time'],
  'posts an expired hold': ['post', 'uses-expired-hold', 'time'],
  'posts a hold that reserve looks past': ['post', 'uses-expired-hold', 'time'],
  'releases an expired hold again': ['release', 'uses-expired-hold', 'time'],
  'purges posted': ['lookUp', 'forgets-key', 'time'],
  'purges released': ['reserve', 'forgets-key', 'time'],
  'timer purges posted': ['lookUp', 'forgets-key', 'time'],
  'timer purges released': ['reserve', 'forgets-key', 'time'],
  'gives back twice': ['release', 'wrong-balance', 'plain'],
  'gives nothing back': ['release', 'wrong-balance', 'plain'],
  'expiry keeps the money': ['release', 'wrong-balance', 'time'],
  'a sweep credits an account once': ['release', 'wrong-balance', 'time'],
  overdraws: ['reserve', 'wrong-balance', 'last-funds'],
  'reads one page': ['lookUp', 'look-up-lags', 'many-orders'],
};

/** Of `programs/postgres-wallet.mjs`. */
export const POSTGRES_BUGS: Readonly<Record<string, Bug>> = {
  'double-debit': ['reserve', 'wrong-balance', 'plain'],
  'no-credit': ['release', 'wrong-balance', 'plain'],
  'wrong-amount': ['reserve', 'wrong-balance', 'plain'],
  'wrong-currency': ['post', 'wrong-balance', 'plain'],
  replica: ['lookUp', 'look-up-lags', 'alike'],
  'double-credit': ['release', 'wrong-balance', 'repeats'],
  'lost-update': ['reserve', 'wrong-balance', 'reserve-statements', 'UPDATE accounts'],
  'reserve-no-transaction': ['reserve', 'wrong-balance', 'reserve-statements', 'UPDATE accounts'],
  'check-then-insert': ['reserve', 'wrong-balance', 'reserve-statements', 'INSERT INTO holds'],
  'duplicate-refused': ['reserve', 'refused-without-reason', 'reserve-statements', 'INSERT INTO holds'],
  'mark-in-memory': ['release', 'overtaken', 'reserve-statements', 'INSERT INTO holds'],
  overdraft: ['reserve', 'wrong-balance', 'last-funds', 'UPDATE accounts'],
  'post-no-transaction': ['post', 'wrong-balance', 'post-statements', 'INSERT INTO payments'],
  'double-capture': ['post', 'wrong-balance', 'post-statements', 'UPDATE holds'],
  swallowed: ['post', 'unclear-as-refusal', 'post-statements', 'BEGIN'],
  'release-race': ['release', 'wrong-balance', 'release-statements', 'UPDATE holds'],
  'mark-race': ['release', 'overtaken', 'release-statements', 'INSERT INTO holds'],
  expiry: ['reserve', 'hold-ends-early', 'time'],
};

/** Of `programs/mysql-wallet.mjs`. */
export const MYSQL_BUGS: Readonly<Record<string, Bug>> = {
  'lost-update': ['reserve', 'wrong-balance', 'reserve-statements', 'UPDATE accounts'],
  'no-rollback': ['reserve', 'transaction-left-open', 'reserve-statements', 'UPDATE holds'],
  'long-job': ['post', 'wrong-balance', 'time'],
  'error-as-absent': ['lookUp', 'failure-as-absent', 'lookup-statements', 'SELECT'],
  'refund-in-two-steps': ['reverse', 'wrong-balance', 'reverse-statements', 'UPDATE accounts'],
  sweeper: ['reserve', 'hold-ends-early', 'time'],
};

/** Of `programs/leased-wallet.mjs`. */
export const LEASE_BUGS = { unfenced: ['post', 'wrong-balance', 'slow-call'] } as const satisfies Record<string, Bug>;

/** Of `programs/pooled-wallet.mjs`. */
export const POOLED_BUGS = {
  'open-transaction': ['reserve', 'transaction-left-open', 'last-funds'],
} as const satisfies Record<string, Bug>;

/** Of the hooks in `cases/pending-operation.full.test.ts`. */
export const PENDING_BUGS = { 'counted-poll': ['post', 'unclear-as-refusal', 'slow-call'] } as const satisfies Record<
  string,
  Bug
>;

export async function expectCaught(
  [hook, code, killedBy, statement]: Bug,
  run: (cases: string[]) => Promise<Conformance>,
) {
  const { result, text } = await run([`hooks-${killedBy}`]);
  expect(blamedIn(result), text).toEqual([`${hook} hooks/${code}`]);
  if (statement !== undefined) expect(result.cases[0]?.failed[0]?.saw).toContain(`is stopped before "${statement}`);
}
