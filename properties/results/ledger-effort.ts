/** Only a run shows whether the balances of a `ledger` have `free`. The result says so by a line, from which a policy takes its word. */

/** In a policy, this word means a ledger with `free`. */
export const LEDGER = 'ledger';
/** A ledger with `free` meets this demand too. */
export const LEDGER_WITHOUT_FREE = 'a ledger of held and paid';

/** A line under `Not tested` begins so. Stored runs have these words, so they are permanent. */
export const FREE_NOT_TESTED = 'the free funds of an account';
