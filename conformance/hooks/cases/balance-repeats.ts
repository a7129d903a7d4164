/**
 * The experiments of `hooks-balance` (`balances.ts`) that need no fault: calls that come again, or in the wrong order. Each function lists
 * all calls of its experiment from top to bottom. `account.finish` retries a call until it is done, and `driver.call` sends it once.
 */

import { kitHookOf } from '../record/calls.ts';
import type { WritingHook } from './account.ts';
import type { BalanceContext } from './balance-check.ts';

/** Sends a call again after it was done. A second experiment restarts the hooks before that repeat. */
export async function tryRepeats({ trial, account, balance }: BalanceContext, write: WritingHook): Promise<void> {
  const hook = kitHookOf(write);
  for (const restarts of trial.canKill ? [false, true] : [false]) {
    account.nextAmount();
    const order = await account.beginExperiment(write);
    await account.finish(hook, order);
    await account.addSecondHold();
    if (restarts) await trial.driver.kill();
    await trial.driver.call(hook, order);
    const what = restarts ? `a ${write} that was repeated after a restart` : `a repeated ${write}`;
    await balance.endExperiment({ what, blamed: write, order });
  }
}

export async function tryReleaseWithoutHold({ account, balance }: BalanceContext): Promise<void> {
  const order = await account.beginExperiment('reserve');
  await account.addSecondHold();
  await account.finish('release', order);
  await balance.endExperiment({ what: 'a release without a hold', blamed: 'release', order });
}

/** The ways in which an order can have ended before a reserve arrives. */
const LATE_RESERVES = [
  { wasHeld: true, end: 'post', blamed: 'reserve', what: 'a reserve that was repeated after its post' },
  { wasHeld: true, end: 'release', blamed: 'reserve', what: 'a reserve that was repeated after its release' },
  { wasHeld: false, end: 'release', blamed: 'release', what: 'a release that overtook its reserve' },
] as const;

export async function tryLateReserves({ trial, account, balance }: BalanceContext): Promise<void> {
  for (const { wasHeld, end, blamed, what } of LATE_RESERVES) {
    account.nextAmount();
    const order = await account.beginExperiment('reserve');
    if (wasHeld) await account.finish('reserve', order);
    await account.finish(end, order);
    await trial.driver.call('reserve', order);
    await balance.endExperiment({ what, blamed, order });
  }
}
