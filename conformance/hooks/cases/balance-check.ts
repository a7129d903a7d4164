/**
 * The check that ends each experiment of the case `hooks-balance` (`balances.ts`). The balance comes from the vendor's ledger or from an
 * invariant. If there is neither, `funds.ts` measures the balance by the largest amount that `reserve` accepts.
 */

import { NotReached } from '../../io/could-not-run.ts';
import type { Order } from '../record/facts.ts';
import { type HookViolation, RULE_OF_HOOK } from '../record/violation.ts';
import { findingIfItLasts } from '../trial/retried.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Account, WritingHook } from './account.ts';
import { Funds } from './funds.ts';

/** What each experiment works with. */
export interface BalanceContext {
  readonly trial: HooksTrial;
  readonly account: Account;
  readonly balance: BalanceCheck;
}

/** What a report says if the balance is wrong after an experiment. */
export interface Experiment {
  /** Continues "after", as in "after a repeated post, 9000 can be reserved". */
  readonly what: string;
  readonly blamed: WritingHook;
  readonly order: Order;
}

async function brokenInvariant({ driver }: HooksTrial): Promise<string | undefined> {
  const { audit } = driver.fixture.books;
  return audit && findingIfItLasts(audit);
}

export class BalanceCheck {
  private readonly trial: HooksTrial;
  private readonly account: Account;
  /** It is undefined if a ledger or an invariant shows the balances. */
  private readonly measuredFunds: Funds | undefined;

  private constructor(trial: HooksTrial, account: Account, measuredFunds: Funds | undefined) {
    this.trial = trial;
    this.account = account;
    this.measuredFunds = measuredFunds;
  }

  /** Finds the opening balance. It ends the case without a verdict if an invariant is broken already. */
  static async open(trial: HooksTrial, account: Account): Promise<BalanceCheck> {
    const measuredFunds = trial.seesBalances ? undefined : new Funds(trial, account);
    if (measuredFunds === undefined) {
      /** A first call comes before the invariants are checked, since hooks may create their tables only then. */
      await trial.calls.untilDefinite('lookUp', account.order());
    } else {
      await measuredFunds.calibrate();
      trial.findings.gaps.add('balances other than the available amount of one account: give a `ledger`');
    }
    /** A control run, which repeats failed calls to find their cause, measures the same funds. */
    trial.freeFunds = measuredFunds;
    const broken = await brokenInvariant(trial);
    if (broken !== undefined) throw new NotReached(`before any call of this case, ${broken}`);
    return new BalanceCheck(trial, account, measuredFunds);
  }

  /** Call this after one plain refund. Returns false if the funds are measured, and have not risen by its amount. */
  async showsRefund(): Promise<boolean> {
    return this.measuredFunds === undefined || this.measuredFunds.areAsExpected();
  }

  /** Fails the case if the balance is wrong. Without a ledger, the next experiment needs the same funds, so this releases the open holds and checks again. */
  async endExperiment(experiment: Experiment): Promise<void> {
    const { trial, account } = this;
    await this.expectRightBalance(experiment);
    if (trial.driver.accounts !== undefined) return;
    const open = account.openReservations;
    for (const order of open) await account.callUntilDone('release', order);
    if (open[0] !== undefined)
      await this.expectRightBalance({
        what: 'one release of each open reservation',
        blamed: 'release',
        order: open[0],
      });
  }

  private async expectRightBalance({ what, blamed, order }: Experiment): Promise<void> {
    const { verdict, money } = this.trial;
    const wrong = await this.findingWithoutLedger(blamed);
    if (wrong !== undefined)
      verdict.reportBalance(
        { ...wrong, hook: blamed, code: 'hooks/wrong-balance', saw: `after ${what}, ${wrong.saw}` },
        order,
      );
    /** This compares the ledger, and fails the case by itself. */
    await money.compareAfterCalls();
    verdict.notePassed(RULE_OF_HOOK[blamed], `the balance is right after ${what}`);
  }

  /** Returns what the invariants (`audit`), or else the measured funds, still show to be wrong after the time that a balance may lag. */
  private async findingWithoutLedger(blamed: WritingHook): Promise<Omit<HookViolation, 'hook' | 'code'> | undefined> {
    const { measuredFunds } = this;
    const broken = await brokenInvariant(this.trial);
    if (broken !== undefined) return { saw: broken, books: 'always', isOfInvariant: true };
    return measuredFunds && findingIfItLasts(() => measuredFunds.mismatch(blamed));
  }
}
