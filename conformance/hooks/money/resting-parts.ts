/**
 * Checks the `parts` of a balance, such as `{ cash: 700, bonus: 300 }`. The suite does not know which part pays for an order. But if all orders between two reads
 * were released, each part must be as it was. A post, a refund, a top-up or a skip of time may rightly change the parts, so the next read begins anew.
 */
import { MINUTE } from '../../harness/effects-file/lengths.ts';
import type { TestAccount } from './accounts.ts';
import { describeChangedParts, type Parts } from './expected-balance.ts';

/** The parts of an account while it had no hold, and what had happened by then. */
interface Rest {
  readonly parts: Parts;
  readonly funds: number;
  readonly payments: number;
  readonly skippedMs: number;
}

/** A skip that only waits for a job is no longer than a case may take in real time. */
const HARMLESS_SKIP_MS = MINUTE;

export class RestingParts {
  private readonly lastRests = new Map<TestAccount, Rest>();
  private readonly skippedMs: () => number;

  constructor(skippedMs: () => number) {
    this.skippedMs = skippedMs;
  }

  /** Call this with the parts of a balance whose sums are right. Returns undefined if they are right too, and otherwise words that continue "the account". */
  differenceIn(account: TestAccount, parts: Parts): string | undefined {
    const orders = [...account.orders.keys()];
    const isAtRest = orders.every(({ money }) => money.state !== 'held' && money.uncertainCall === undefined);
    if (!isAtRest || account.hasUnclearTopUp) return undefined;
    const payments = orders.filter(({ money }) => money.state === 'paid').length;
    const now: Rest = { parts, funds: account.funds, payments, skippedMs: this.skippedMs() };
    const before = this.lastRests.get(account) ?? (account.opening && { ...account.opening, payments: 0 });
    const isComparable =
      before?.funds === now.funds &&
      before.payments === payments &&
      now.skippedMs - before.skippedMs < HARMLESS_SKIP_MS;
    const difference = isComparable ? describeChangedParts(parts, before.parts) : undefined;
    if (difference === undefined) this.lastRests.set(account, now);
    return difference;
  }
}
