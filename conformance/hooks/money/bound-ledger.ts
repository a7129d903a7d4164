/** Gives the functions of a vendor's `ledger` the data folder and the URLs of one fixture (`setting`), so that their callers pass only an account. */
import type { BooksSetting, Ledger } from '../../harness/hooks-options.ts';
import { CURRENCY } from '../record/names.ts';

export type AccountId = string | number;

/**
 * The user's `ledger`, with the data folder and the URLs of one running copy of the hooks filled in. `maxFunds` limits the funds of an account, and
 * `pastOrders` the number of payments in `hooks-many-orders`.
 */
export interface BoundLedger {
  readonly maxFunds?: number | undefined;
  readonly pastOrders?: number | undefined;
  open(account: AccountId, funds: number, currency?: string): Promise<unknown>;
  balance(account: AccountId, currency?: string): Promise<unknown>;
  readonly deposit?: ((account: AccountId, amount: number) => Promise<unknown>) | undefined;
  readonly received?: (() => Promise<unknown>) | undefined;
  act(account: AccountId, amount: number, currency?: string): unknown;
}

/** `run` runs the vendor's functions. `sample` has the further fields that the act of a file needs. */
export function boundLedger(
  ledger: Ledger,
  setting: BooksSetting,
  run: (work: () => unknown) => Promise<unknown>,
  sample?: object,
): BoundLedger {
  /** An id that `open` has returned as a number is given back as it was. */
  const fieldsOf = (account: AccountId, currency: string = CURRENCY) => ({ currency, account: account as string });
  return {
    maxFunds: ledger.maxFunds,
    pastOrders: ledger.pastOrders,
    open: (account, funds, currency) => run(() => ledger.open({ ...setting, ...fieldsOf(account, currency), funds })),
    balance: (account, currency) => run(() => ledger.balance({ ...setting, ...fieldsOf(account, currency) })),
    deposit:
      ledger.deposit &&
      ((account, amount) => run(() => ledger.deposit?.({ ...setting, ...fieldsOf(account), amount }))),
    received: ledger.received && (() => run(() => ledger.received?.({ ...setting, currency: CURRENCY }))),
    act(account, amount, currency = CURRENCY) {
      const fields = { amount, ...fieldsOf(account) };
      if (ledger.act !== undefined) return ledger.act({ ...fields, currency });
      /** An API whose sample has no currency knows only one. */
      return { ...sample, ...fields, ...((sample === undefined || 'currency' in sample) && { currency }) };
    },
  };
}
