/**
 * The case `hooks-balance`. Hooks may keep the record of each key right, and still move a balance twice. For example, a retried `release`
 * returns "done" as it should, but gives the funds back again.
 *
 * So the case makes many small *experiments*: a few calls for one account, and then a check of its balance. The responses are not checked, since an account
 * may have limits of any kind. The first wrong balance ends the case, so simple experiments come first, and no race is blamed for what one hook does alone.
 */
import { type Transition, transitionIn, usualTransitionOf } from '../order/machine.ts';
import { balanceRowOf } from '../plan/plan.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { Account, type WritingHook } from './account.ts';
import { BalanceCheck, type BalanceContext } from './balance-check.ts';
import { stepsOfExperiments } from './balance-races.ts';
import { PlanRun } from './plan-run.ts';

/** The calls that come in another order than the kit's. */
const OUT_OF_ORDER = [
  transitionIn('new', 'release'),
  ...(['posted', 'released', 'overtaken'] as const).map((state) => transitionIn(state, 'reserve')),
];

/** The experiment in which the call of this transition meets no fault. */
async function tryCall(
  { trial, account, balance }: BalanceContext,
  transition: Transition,
  restarts = false,
): Promise<void> {
  const { hook, call, state, path, isDuplicate } = transition;
  account.nextAmount();
  const order = await account.beginExperiment(transition);
  await account.addSecondHold();
  if (restarts) await trial.driver.kill();
  await (isDuplicate ? trial.driver.call(call, order) : account.callUntilDone(call, order));
  const outOfOrder =
    state === 'new' ? 'a release without a hold' : `a ${hook} that followed the ${path.at(-1)} of its key`;
  const repeat = restarts ? `a ${hook} that was repeated after a restart` : `a repeated ${hook}`;
  const blamed = state === 'overtaken' ? 'release' : (hook as WritingHook);
  await balance.endExperiment({ what: path.at(-1) === call ? repeat : outOfOrder, blamed, order });
}

async function testHooks(context: BalanceContext, writes: readonly WritingHook[]): Promise<void> {
  const plan = new PlanRun(context.trial, ({ transition }) =>
    stepsOfExperiments(context, transition.hook as WritingHook),
  );
  for (const write of writes) {
    const { next, call } = usualTransitionOf(write);
    /** The two calls that show the pause points are the simplest experiments. */
    await plan.loopOf(balanceRowOf(write));
    await tryCall(context, transitionIn(next, call));
    if (context.trial.canKill) await tryCall(context, transitionIn(next, call), true);
  }
  for (const row of plan.rows.filter(({ transition }) => writes.some((write) => write === transition.hook))) {
    context.account.nextAmount();
    await plan.runRow(row);
  }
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
  await testHooks(context, trial.canReserve ? ['reserve', 'post', 'release'] : ['post']);
  if (trial.canReserve) for (const transition of OUT_OF_ORDER) await tryCall(context, transition);
  if (trial.driver.canReverse && !trial.driver.hasProviderRecords) await testReverse(context);
}
