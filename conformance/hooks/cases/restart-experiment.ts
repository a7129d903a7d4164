/**
 * Finds out whether the vendor's service may be killed, if the user has not said so by `kills`. A test double that keeps its books in
 * memory, or a command that empties its tables at each start, survives no restart, and the hooks must not be blamed for that.
 *
 * The experiment pays one order, reserves another, and restarts the service. It checks no duty: a service that keeps its payments and loses
 * something else does survive, and the cases then find what it loses.
 */

import type { Order } from '../record/facts.ts';
import { hasDefiniteOutcome, retryUntil } from '../trial/retried.ts';
import { heldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { untilMoneyMoved } from './job-faults.ts';

/**
 * Returns why the service does not count as surviving, or undefined if it does. The hooks may know the payment from a store of their own,
 * so two of three further signs must show that the service has kept its books.
 */
async function lossInRestart(trial: HooksTrial, paid: Order, reserved: Order): Promise<string | undefined> {
  await trial.driver.killService();
  /** A client of the hooks may need some tries until it has connected again. */
  const { outcome, sent } = await retryUntil(() => trial.driver.call('lookUp', paid), hasDefiniteOutcome);
  if (outcome !== 'done') return `lookup returns "${outcome}" for a payment from before the restart`;
  const isKnownToService = sent.some(({ status = 500 }) => status < 300);
  const outcomeOfPost = await trial.driver.untilDone('post', reserved);
  const difference = await trial.money.lastingDifference(paid).catch(() => 'cannot be read');
  const signs = [isKnownToService, outcomeOfPost === 'done', difference === undefined];
  if (signs.filter(Boolean).length >= 2) return undefined;
  return difference === undefined
    ? `post returns "${outcomeOfPost}" for an order from before the restart`
    : `the account of a payment from before the restart ${difference}`;
}

/** Returns a paid order and a reserved one. The restart must not kill a job that is still booking one of them. */
export async function ordersBeforeRestart(trial: HooksTrial): Promise<readonly [paid: Order, reserved: Order]> {
  const orders = [await postedOrder(trial), await heldOrder(trial)] as const;
  for (const order of orders) await untilMoneyMoved(trial, order);
  return orders;
}

/** Call this first in a case that kills the service. If the experiment is still due, this makes it, and then reruns the case with its result. */
export async function learnWhetherServiceSurvives(trial: HooksTrial): Promise<void> {
  const { driver, runSetup } = trial;
  if (runSetup.killsService !== 'if it works') return;
  const [paid, reserved] = await ordersBeforeRestart(trial);
  const whyServiceIsNotKilled = await lossInRestart(trial, paid, reserved).catch((error: Error) =>
    driver.fixture.withoutSecrets(error.message),
  );
  if (whyServiceIsNotKilled !== undefined)
    trial.endFor({ reason: 'did not survive a restart', saw: whyServiceIsNotKilled });
  /** The rerun begins with a history that has no kill, so that no report names this kill as a cause. */
  trial.endFor({ reason: 'survived a restart', saw: 'the service survives a restart' });
}
