import type { LedgerAccount } from '../../../conformance/harness/hooks-options.ts';
import type { CreateHooks, Ledger } from '../../../index.ts';

export function memoryWallet(bug?: 'no-mark'): {
  readonly createHooks: CreateHooks;
  readonly ledger: Omit<Ledger, 'balance'> & {
    balance(account: LedgerAccount): Record<'free' | 'held' | 'paid', number>;
  };
};
