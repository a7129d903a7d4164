/**
 * Adds funds to an account by the user's `ledger.deposit`, which stands for the writers of the vendor's application other than the hooks.
 * For example, an account opens with 995,000 and gets a *top-up* of 5,000 while a `reserve` is paused. Its `free` must then include the 5,000.
 *
 * A deposit that throws may or may not have taken effect, and is not repeated. The `free` of its account is not compared any more.
 */
import { preciseTime, sleep, waitUntil, within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { summarizeThrown, thrownText } from '../../io/thrown.ts';
import { HOOK_TIMEOUT_MS, MAX_LAG_MS } from '../record/retries.ts';
import { type Accounts, newAccount, type TestAccount } from './accounts.ts';
import type { AccountId } from './bound-ledger.ts';

const USUAL_AMOUNT = 5_000;
/** A deposit that has taken so much longer than usual is taken to wait for a lock of the paused call. */
const BLOCKED = { afterMs: 40, timesUsual: 2, latestMs: 2_000 } as const;

type Deposit = (account: AccountId, amount: number) => Promise<unknown>;

export class TopUps {
  readonly amount: number;
  private readonly accounts: Accounts;
  private readonly deposit: Deposit;
  /** How long a deposit takes when nothing blocks it, and how long its balance lags afterwards. It is set by `calibrate`. */
  private usual: { readonly ms: number; readonly lagMs: number } | undefined;

  constructor(accounts: Accounts, deposit: Deposit) {
    this.accounts = accounts;
    this.deposit = deposit;
    this.amount = accounts.scale.amountFor(USUAL_AMOUNT);
  }

  /** After so long, a top-up that has not ended is blocked. */
  get blockedAfterMs(): number {
    const { ms = 0, lagMs = 0 } = this.usual ?? {};
    return Math.min(BLOCKED.latestMs, BLOCKED.afterMs + BLOCKED.timesUsual * (ms + lagMs));
  }

  /** Runs work that makes orders. Their new accounts get so little that a top-up does not exceed `ledger.maxFunds`. */
  async withRoomForTopUp<Result>(work: () => Promise<Result>): Promise<Result> {
    await this.calibrate();
    this.accounts.roomForTopUp = this.amount;
    return work().finally(() => {
      this.accounts.roomForTopUp = 0;
    });
  }

  /** Makes one top-up, and never rejects. It waits no longer than for a call of a hook. Returns false if its outcome is unclear. */
  async add(account: TestAccount): Promise<boolean> {
    const depositing = this.deposit(await this.accounts.idOf(account), this.amount).then(
      () => true,
      () => false,
    );
    const isDone = (await within(depositing, HOOK_TIMEOUT_MS)) === true;
    if (isDone) account.funds += this.amount;
    else account.hasUnclearTopUp = true;
    /** A job may do the work of the deposit, and must not meet the fault of the next attempt. */
    if (this.usual?.lagMs) await sleep(this.usual.lagMs);
    return isDone;
  }

  /** Makes a first top-up with no call open, so that a mistake in `ledger.deposit` is not blamed on a hook. */
  async calibrate(): Promise<void> {
    if (this.usual !== undefined) return;
    const { accounts, amount } = this;
    const account = newAccount(accounts.scale.funds - amount);
    const id = await accounts.idOf(account);
    const began = preciseTime();
    const depositing = this.deposit(id, amount).catch((error: unknown) => {
      throw new CouldNotRun('adapter', `\`ledger.deposit\` failed: ${thrownText(summarizeThrown(error))}`);
    });
    await within(depositing, HOOK_TIMEOUT_MS);
    const ended = preciseTime();
    const readFree = async (): Promise<number | undefined> => (await accounts.balanceOf(account)).free;
    const isShown = async (): Promise<boolean> => (await readFree()) === account.funds + amount;
    const isShownAtOnce = await isShown();
    if (!isShownAtOnce && !(await waitUntil(isShown, MAX_LAG_MS)))
      throw new CouldNotRun(
        'adapter',
        `after \`ledger.deposit\` of ${amount}, a new account has free ${await readFree()}. Expected free ${account.funds + amount}. Let \`ledger.deposit\` add exactly \`amount\`, in the unit of \`funds\``,
      );
    this.usual = { ms: ended - began, lagMs: isShownAtOnce ? 0 : preciseTime() - ended };
  }
}
