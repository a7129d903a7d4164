/**
 * The experiment of `provider/host-choice.ts` for hooks that have started. Every trial passes through it at its end, whether the trial
 * plays a named case, a generated schedule or a stored failure.
 */
import { NotReached } from '../../io/could-not-run.ts';
import type { CallRecord } from '../record/history.ts';
import { triesOwnHost } from '../trial/either-host.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { prepareControl } from './control-run.ts';

const NEEDS_OWN_HOST = 'the service needs its own address in `Host`, which the relay sends from now on';

/** A lookup or a release may succeed although the service has turned it away, since both accept that a key is unknown. */
const isServed = ({ hook, outcome, sent }: CallRecord): boolean =>
  (hook === 'reserve' || hook === 'post') && outcome === 'done' && sent.some(({ status = 500 }) => status < 300);

/** Whether the service serves one order without a fault, in hooks that have just started. The order is paid only if `reserve` shows nothing. */
async function servesOrder(trial: HooksTrial, providerUrl: string): Promise<boolean> {
  const { driver } = trial;
  async function placeOrder(): Promise<boolean> {
    await prepareControl(trial);
    await driver.fixture.restartAt(providerUrl);
    const order = driver.newOrder({});
    const reserve = trial.canReserve ? await driver.call('reserve', order) : undefined;
    if (reserve === undefined || (reserve.outcome === 'done' && !isServed(reserve)))
      return isServed(await driver.call('post', order));
    await driver.call('release', order);
    return isServed(reserve);
  }
  return driver.offRecord(placeOrder).catch(() => false);
}

/** Places an order with the `Host` of the hooks, and if that fails, with the service's own. Returns whether the relay has changed its `Host`. */
export async function learnHost(trial: HooksTrial): Promise<boolean> {
  const { fixture, setup } = trial.driver;
  const { relay, provider } = fixture;
  if (relay?.http.keepsHost !== true || !trial.canKill) return false;
  const works = (): Promise<boolean> => servesOrder(trial, relay.url);
  const { problem } = provider;
  provider.problem = undefined;
  const worksWithHostOfHooks = await works();
  provider.problem = problem;
  if (!worksWithHostOfHooks) return triesOwnHost(trial.driver, works);
  setup.backends.vendorService?.host.keepHostOfHooks();
  return false;
}

/** Withdraws the verdict of a trial that has had the wrong `Host`. The runner plays a trial that ends with this error once more. */
export function playAgain(trial: HooksTrial): never {
  trial.withdrawFailures();
  trial.hopeless = null;
  throw new NotReached(NEEDS_OWN_HOST);
}

/** Call this once the trial has ended. If the service has served no order of the run, `Host` may be the reason. */
export async function ruleOutHost(trial: HooksTrial): Promise<void> {
  const { setup, history, hasSentRequests } = trial.driver;
  const host = setup.backends.vendorService?.host;
  if (host === undefined || !hasSentRequests || host.known === 'of the hooks') return;
  if (history.calls.some(isServed)) host.keepHostOfHooks();
  else if (await learnHost(trial)) playAgain(trial);
}
