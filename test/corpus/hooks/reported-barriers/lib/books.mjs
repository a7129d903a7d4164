// What the three stores of own books share.
/** Wallets, ledger accounts and stock pools start with this many minor units. */
export const OPENING = 1_000_000_000;
export const recordOf = ({ key, act }) => ({ key, ...act, amount: Number(act.amount) });
export const covers = (available, { amount }) => Number.isSafeInteger(amount) && amount >= 0 && amount <= available;
export const total = (records, state) => records.reduce((sum, row) => sum + (row.state === state ? row.amount : 0), 0);
