/** How large the accounts and the orders of a ledger are. */
import { USUAL_FUNDS } from '../../../properties/results/ledger-effort.ts';

export const LEAST_FUNDS = 20;
/** No case has so many open or paid orders on one account, except those that count their own. */
const ORDERS_OF_ACCOUNT = 10;

export class Scale {
  /** What a new account has. */
  readonly funds: number;
  private readonly isStated: boolean;

  constructor(maxFunds?: number) {
    this.funds = Math.min(maxFunds ?? USUAL_FUNDS, USUAL_FUNDS);
    this.isStated = maxFunds !== undefined;
  }

  /** The usual amount if it fits. Otherwise the amounts still differ from each other, as far as there is room. */
  amountFor(usual: number): number {
    const largest = Math.floor(this.funds / ORDERS_OF_ACCOUNT);
    return usual <= largest ? usual : largest - (usual % Math.ceil(largest / 2));
  }

  /** A sentence for an error that too large an account or order would explain. It begins with the full stop of the one before. */
  get hint(): string {
    return this.isStated
      ? ''
      : `. If no account can have ${this.funds} units, state the largest possible number in \`ledger.maxFunds\``;
  }
}
