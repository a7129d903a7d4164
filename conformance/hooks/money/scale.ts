/**
 * Chooses the funds of a new account and the amounts of orders, so that they fit the user's `ledger.maxFunds`. For example, if an account can have only 100
 * seats, the usual amount 1,901 becomes 9.
 */
import { USUAL_FUNDS } from '../../../properties/results/ledger-effort.ts';

export const LEAST_FUNDS = 20;
/** No case has more open or paid orders on one account, except the cases that compute their own amounts. */
const ORDERS_OF_ACCOUNT = 10;

export class AmountScale {
  /** The funds of a new account. */
  readonly funds: number;
  private readonly isStated: boolean;

  constructor(maxFunds?: number) {
    this.funds = Math.min(maxFunds ?? USUAL_FUNDS, USUAL_FUNDS);
    this.isStated = maxFunds !== undefined;
  }

  /** Returns the usual amount if it fits. Otherwise it returns a smaller one, and different usual amounts still differ as far as there is room. */
  amountFor(usual: number): number {
    const largest = Math.floor(this.funds / ORDERS_OF_ACCOUNT);
    return usual <= largest ? usual : largest - (usual % Math.ceil(largest / 2));
  }

  /** A sentence for an error that too large an account or order would explain. It begins with the full stop of the one before. */
  get maxFundsHint(): string {
    return this.isStated
      ? ''
      : `. If no account can have ${this.funds} units, state the largest possible number in \`ledger.maxFunds\``;
  }
}
