/**
 * The case `hooks-balance`. Hooks may keep the record of each key right, and still move a balance twice. For example, a retried `release`
 * returns "done" as it should, but gives the funds back again.
 *
 * So the case makes many small *experiments*: a few calls for one account, and then a check of its balance. The responses are not checked,
 * since an account may have limits of any kind. This file has only the order of the experiments. The first wrong balance ends the case, so
 * the simple experiments come first, and a race is not blamed for what one hook does alone.
 */
import type { HooksTrial } from '../trial/trial.ts';
import { Account, type WritingHook } from './account.ts';
import { BalanceCheck, type BalanceContext } from './balance-check.ts';
import { findPausePoints, type HookWithPoints, tryCrowds, tryKills, trySingleRivals } from './balance-races.ts';
import { tryLateReserves, tryReleaseWithoutHold, tryRepeats } from './balance-repeats.ts';

/** Each kind of experiment is made for all these hooks before the next kind. */
async function testHooks(context: BalanceContext, writes: readonly WritingHook[]): Promise<void> {
  const hooks: HookWithPoints[] = [];
  for (const write of writes) {
    hooks.push(await findPausePoints(context, write));
    await tryRepeats(context, write);
  }
  for (const hook of hooks) await tryCrowds(hook);
  for (const hook of hooks) await tryKills(context, hook);
  for (const hook of hooks) await trySingleRivals(context, hook);
}

/** One plain refund comes first. A refund need not go back to the free funds, and if it does not, `reverse` is not tested further. */
async function testReverse(context: BalanceContext): Promise<void> {
  const { trial, account, balance } = context;
  await account.completeOrder('reverse');
  if (await balance.showsRefund()) return testHooks(context, ['reverse']);
  trial.remark(
    'reverse-not-tested',
    'one reverse does not add its amount to the free funds, so what it does to balances is not seen',
  );
}

export async function balances(trial: HooksTrial): Promise<void> {
  const account = new Account(trial);
  const context = { trial, account, balance: await BalanceCheck.open(trial, account) };
  if (trial.canReserve) {
    await testHooks(context, ['reserve', 'post', 'release']);
    await tryReleaseWithoutHold(context);
    await tryLateReserves(context);
  } else await testHooks(context, ['post']);
  if (trial.driver.canReverse && !trial.driver.hasProviderRecords) await testReverse(context);
}
