/**
 * The free funds of an account are the largest amount that `reserve` accepts. So hooks show a balance without any books. The funds are
 * measured only if the hooks can reserve, keep their books in `dataDir`, do not call `providerUrl`, and are not the routes of an existing API.
 */

import { sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { movedBy } from '../money/expected-balance.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { lookUpInEmptyFolder } from '../trial/empty-folder.ts';
import { callUnchecked } from '../trial/steps.ts';
import type { FreeFunds, HooksTrial } from '../trial/trial.ts';
import type { Account, Write } from './account.ts';

/** Funds count as growing if so many measurements in a row find more. */
const GROWING_ROUNDS = 3;
const LARGEST = 2 ** 52;
const NO_BALANCE = 'the largest amount that reserve accepts is no plain balance';
const REMEDY = 'A `ledger` can tell, as an option of the test or a field of its file (docs/reference/hooks-suite.md)';

export class Funds implements FreeFunds {
  private readonly trial: HooksTrial;
  private readonly account: Account;
  private opening = 0;

  constructor(trial: HooksTrial, account: Account) {
    this.trial = trial;
    this.account = account;
  }

  /** A limit for each payment, a fee or a quota is no balance, so plain orders must first move the funds as expected. */
  async calibrate(): Promise<void> {
    const { trial, account } = this;
    /** Funds that others share must not be held. */
    const elsewhere = await lookUpInEmptyFolder(trial.driver, await account.plain('post'));
    if (elsewhere !== 'absent') {
      const seen =
        elsewhere === 'done'
          ? 'the books are not in FINALITY_DATA_DIR'
          : 'lookup gave no definite response in an empty FINALITY_DATA_DIR, so others may share the books';
      throw new NotApplicable(`${seen}, and no \`ledger\` shows their balances`);
    }
    const free = await this.measure();
    this.opening = free + account.spent;
    if (await this.cover(free + 1)) await this.failIfGrowing(free);
    /** A limit on all holds of a day looks the same, so nobody is blamed. */
    if (free > 1 && !(await this.cover(free - 1))) {
      await sleep(MAX_LAG_MS);
      if (!(await this.cover(free - 1)) && (await this.cover(account.amount)))
        throw new NotReached(
          `${free} was held and released, and cannot be reserved again: release may not give the funds back. ${REMEDY}`,
        );
    }
    await account.plain('reserve');
    if (!(await this.areAsExpected())) throw new NotApplicable(NO_BALANCE);
    trial.driver.beginTrace();
    const order = await account.plain('post');
    if (await this.areAsExpected()) return;
    const wrong = (await this.areAsExpected(-account.amount)) ? await this.mismatch('post') : undefined;
    if (wrong !== undefined)
      trial.verdict.reportBalance(
        { ...wrong, hook: 'post', code: 'hooks/wrong-balance', saw: `after one post, ${wrong.saw}` },
        order,
      );
    throw new NotApplicable(NO_BALANCE);
  }

  async startOver(): Promise<void> {
    this.opening = (await this.measure()) + this.account.spent;
  }

  async areAsExpected(beside = 0): Promise<boolean> {
    const amount = this.opening - this.account.spent + beside;
    return !(await this.cover(amount + 1)) && this.cover(amount);
  }

  /** Only a multiple of the current amount is the doing of the current orders: a rolling limit gives back older ones. */
  async mismatch(hook: Write): ReturnType<FreeFunds['mismatch']> {
    const { spent, amount } = this.account;
    const expected = this.opening - spent;
    const free = (await this.areAsExpected()) ? expected : await this.measure();
    if (free === expected) return undefined;
    if (free === 0) throw new NotApplicable('reserve accepts no more orders of one account');
    const saw = `${free} can be reserved, and ${expected} should be free`;
    if ((free - expected) % amount === 0)
      return {
        saw: `${saw} (each order is for ${amount})`,
        moved: movedBy(hook, amount, { free }, { free: expected }),
      };
    throw new NotReached(`${saw}, which no order explains. ${REMEDY}`);
  }

  /** A measurement only reserves and releases. A rolling limit may rise meanwhile, but by no more than was spent. */
  private async failIfGrowing(first: number): Promise<void> {
    let free = first;
    for (let round = 0; round < GROWING_ROUNDS; round++) {
      const next = await this.measure();
      if (next <= free) return;
      free = next;
    }
    if (free - first <= this.account.spent) return;
    this.trial.driver.beginTrace();
    await this.account.plain('release');
    const saw = `${first} could be reserved, and after further reserves with their releases ${free}. Expected the same funds.`;
    this.trial.verdict.report({ hook: 'release', code: 'hooks/wrong-balance', saw, moved: 'too much' });
  }

  private async measure(): Promise<number> {
    let [covered, tooMuch] = [0, 2 ** 12];
    for (; await this.cover(tooMuch); [covered, tooMuch] = [tooMuch, 4 * tooMuch])
      if (tooMuch >= LARGEST) throw new NotApplicable('reserve accepts any amount, so it shows no balance');
    while (tooMuch - covered > 1) {
      const middle = Math.floor((covered + tooMuch) / 2);
      if (await this.cover(middle)) covered = middle;
      else tooMuch = middle;
    }
    return covered;
  }

  /** Hooks need not take such amounts, so no answer here is held against them. */
  private async cover(amount: number): Promise<boolean> {
    const { trial, account } = this;
    if (amount < 1) throw new NotApplicable('the funds of one account are used up');
    return trial.driver.offRecord(async () => {
      const order = account.order(amount);
      const outcome = await callUnchecked(trial, 'reserve', order);
      if (outcome === 'refused') return false;
      if ((await callUnchecked(trial, 'release', order)) === 'done' && outcome === 'done') return true;
      throw new NotApplicable(`the hooks give no clear answer for the amount ${amount}, so they show no balance`);
    });
  }
}
