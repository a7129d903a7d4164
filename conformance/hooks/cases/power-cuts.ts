/**
 * The part of `hooks-restarts` for hooks that write to their data folder: the power is cut right after each kind of response, which
 * must still be true afterwards. For example, `reserve` returns "done" before its file is synced, and `post` then finds no hold.
 *
 * A `ledger` of the test writes to that folder from outside, and such a write cannot be taken back. So all accounts are opened before the
 * folder is watched, and the balances are read only after the last cut. They are not read at all if the ledger keeps a file open.
 */

import { NotApplicable } from '../../io/could-not-run.ts';
import { abilitiesOf } from '../interruptions/abilities.ts';
import { applyEvents, possibleTransitions } from '../interruptions/transitions.ts';
import { transitionIn } from '../order/machine.ts';
import type { Order } from '../record/facts.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callThenEndOrder } from './repeats.ts';

/** A payment must still be found, and a released key must stay closed. */
const AFTER_END = [
  transitionIn('posted', 'lookUp'),
  transitionIn('released', 'reserve'),
  transitionIn('overtaken', 'reserve'),
];

/** A service that the cases do not share is started for this case, and may keep its files in the data folder. So it loses its power too. */
const sharesFolderWithService = ({ setup }: HooksTrial): boolean => setup.backends.vendorService?.isShared === false;

/** Ends all processes that use the data folder. `whileDead` runs before any of them starts again. */
function stopAll(trial: HooksTrial, whileDead: () => Promise<unknown>): Promise<unknown> {
  return sharesFolderWithService(trial) ? trial.driver.killService(whileDead) : whileDead();
}

const cutPower = (trial: HooksTrial): Promise<unknown> => stopAll(trial, () => trial.driver.kill());

/** Opens the accounts of all orders so far, and makes the folder durable as it is. `hasStaleHandles` says that a file in it is still open. */
async function openAccounts(trial: HooksTrial, firstOrder: Order): Promise<void> {
  const { driver, options, money } = trial;
  if ((driver.accounts ?? driver.fixture.books.invariant) === undefined) return;
  await driver.prepare();
  /** The hooks may still be creating their tables, which the kill must not break off. */
  await trial.calls.untilDefinite('lookUp', firstOrder);
  await stopAll(trial, async () => {
    await driver.fixture.connection.kill();
    const folder = await options.power?.killAndMarkDurable(driver.fixture.dataDir);
    if (folder?.hasStaleHandles === true) money.stopComparing();
  });
}

export async function cutPowerAfterEachWrite(trial: HooksTrial): Promise<void> {
  const { driver, money } = trial;
  if (sharesFolderWithService(trial) && !trial.mayKillService)
    throw new NotApplicable('the service may keep its files in the data folder too, and must not be killed');
  const orders = new Map(
    possibleTransitions(abilitiesOf(trial), AFTER_END).map((transition) => [driver.furtherOrder(), transition]),
  );
  await openAccounts(trial, [...orders.keys()][0] as Order);
  await money.withoutComparing(async () => {
    for (const [order, transition] of orders) {
      driver.beginTrace();
      for (const event of transition.path) await applyEvents(trial, order, [event]).then(() => cutPower(trial));
      await trial.calls.untilDefinite('lookUp', order);
      await callThenEndOrder(trial, order, transition);
    }
  });
}
