/**
 * Checks that an order in another currency is not debited one to one. For example, 1,900 yen must not take 19 euros from an account. The hooks may
 * refuse the order, convert its amount, or use another balance. A debit of one to one is only a warning, since some services never get a second
 * currency.
 */
import { waitUntil } from '../../io/clock.ts';
import { CURRENCY, OTHER_CURRENCY } from '../record/names.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { RULE_OF_HOOK } from '../record/violation.ts';
import { fundsTakingHook } from './competitor.ts';
import type { HooksTrial } from './trial.ts';

const USUAL_AMOUNT = 1_901;

/** Places one such order. Returns false if the ledger cannot show the debit, as it has no balance `free`, or if its acts have no currency. */
export async function tryOtherCurrency(trial: HooksTrial): Promise<boolean> {
  const { driver, money } = trial;
  const { accounts } = driver;
  if (accounts === undefined) return false;
  const { account, amount } = accounts.newCharge(USUAL_AMOUNT);
  await driver.prepare();
  if (!(await accounts.hasActsIn(OTHER_CURRENCY, { account, amount })) || accounts.showsFreeFunds !== true)
    return false;
  const [hook, order] = [fundsTakingHook(driver), driver.newOrder({ account, amount, currency: OTHER_CURRENCY })];
  const isDebited = async (): Promise<boolean> => (await accounts.balanceOf(account)).free === account.funds - amount;
  if ((await driver.untilDone(hook, order)) === 'done' && (await waitUntil(isDebited, MAX_LAG_MS)))
    trial.remark(
      'currency-ignored',
      `${hook} has accepted an order for ${amount} ${OTHER_CURRENCY}, and has taken ${amount} from an account in ${CURRENCY}. Let it refuse an act in another currency than that of its account, or convert the amount`,
    );
  if (trial.canReserve) await driver.untilDone('release', order);
  /** The responses do not tell what this account must show, so later comparisons leave it out. */
  money.markUnpredictable(order);
  trial.verdict.notePassed(RULE_OF_HOOK[hook], `an order in ${OTHER_CURRENCY} was tried`);
  return true;
}
