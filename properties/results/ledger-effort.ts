/**
 * Lets a CI policy notice that the tests of a vendor's hooks have lost a part of their check of the money.
 *
 * The option `ledger` lets the test suite read the balance of an account. A balance has the amounts `held` and `paid`,
 * and may have `free`, the funds that are still available. Only with `free` can the suite test an overdraft. Whether
 * `free` is there shows only during the run, so the report notes its absence under the heading "Not tested", and
 * `reports/policy/` reads that note to choose between the two names below.
 */

/** In a policy's list of what a run must use, this name demands a ledger with `free`. */
export const LEDGER = 'ledger';
/** This name demands any ledger, with or without `free`. */
export const LEDGER_WITHOUT_FREE = 'a ledger of held and paid';

/** The note on a missing `free` begins with these words. Stored runs have them, so they must not change. */
export const FREE_NOT_TESTED = 'the free funds of an account';

/** This is the default of `ledger.maxFunds`. No account gets more. */
export const USUAL_FUNDS = 1_000_000;
/** This is the default of `ledger.pastOrders`. Few APIs have pages of more than 100 items. */
export const PAST_ORDERS = 110;
/** Under this name, a policy demands a number of payments of the case `hooks-many-orders`. */
export const PAST_ORDERS_AMOUNT = 'ledger.pastOrders';
