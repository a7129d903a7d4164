/**
 * Gives an account a balance in a second currency, which no order names and which must therefore never change. That shows a statement that forgets the
 * currency. The balance is a single yen, so a service that converts funds cannot pay with it.
 */
import { waitUntil } from '../../io/clock.ts';
import { OTHER_CURRENCY } from '../record/names.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { AccountId, BoundLedger } from './bound-ledger.ts';
import { parseLedgerBalance } from './ledger-results.ts';

const FUNDS = 1;

const freeFundsIn = (ledger: BoundLedger, id: AccountId, currency?: string): Promise<number | undefined> =>
  ledger
    .balance(id, currency)
    .then((returned) => parseLedgerBalance(returned, true).free)
    .catch(() => undefined);

/** Returns whether the ledger then shows the new balance. */
export async function addSecondCurrency(ledger: BoundLedger, id: AccountId): Promise<boolean> {
  const isShown = async (): Promise<boolean> => (await freeFundsIn(ledger, id, OTHER_CURRENCY)) === FUNDS;
  return ledger.open(id, FUNDS, OTHER_CURRENCY).then(
    () => waitUntil(isShown, MAX_LAG_MS),
    () => false,
  );
}

/** Tries that on an account with these funds, which must have no other use. A ledger that reads the same funds in any currency is asked to open nothing. */
export async function keepsCurrenciesApart(ledger: BoundLedger, id: AccountId, funds: number): Promise<boolean> {
  if ((await freeFundsIn(ledger, id, OTHER_CURRENCY)) === funds) return false;
  return (await addSecondCurrency(ledger, id)) && (await freeFundsIn(ledger, id)) === funds;
}

/** Returns undefined if the free funds in the second currency are unchanged, and otherwise words that continue "the account". */
export function describeChangedCurrency(free: number | undefined): string | undefined {
  if (free === FUNDS) return undefined;
  return `has free ${free} in ${OTHER_CURRENCY}. Expected free ${FUNDS}, since no order was in that currency`;
}
