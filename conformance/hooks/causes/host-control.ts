/**
 * Finds out whether the vendor's service needs its own address in the HTTP header `Host`. The relay first passes on the header of the
 * hooks, which names the relay, and some services refuse that.
 *
 * So if the service has served no order by the end of a trial, this file places one order with each value of the header. If only the
 * service's own address works, the relay sends that from then on, and the case is rerun. `../provider/host-choice.ts` keeps the
 * result.
 */
import type { CallRecord } from '../record/facts.ts';
import { worksWithOwnHostHeader } from '../trial/either-host.ts';
import type { HooksTrial } from '../trial/trial.ts';

const NEEDS_OWN_HOST = 'the service needs its own address in `Host`, which the relay sends from now on';

/**
 * True if the service has accepted a reserve or a post. A lookup or a release does not count: both accept that a key is unknown, so they
 * may succeed although the service has turned them away.
 */
const isServed = ({ hook, outcome, sent }: CallRecord): boolean =>
  (hook === 'reserve' || hook === 'post') && outcome === 'done' && sent.some(({ status = 500 }) => status < 300);

/**
 * Restarts the hooks, and returns whether the service serves one new order. The order is only reserved and released, unless `reserve` sends
 * the service nothing, in which case it is paid.
 */
async function servesOrder(trial: HooksTrial, providerUrl: string): Promise<boolean> {
  const { driver } = trial;
  const order = driver.helperOrder();
  const { hasPassed } = await trial.controlRun(async () => {
    await driver.fixture.restartHooksAt(providerUrl);
    const reserve = trial.canReserve ? await driver.call('reserve', order) : undefined;
    const needsPost = reserve === undefined || (reserve.outcome === 'done' && !isServed(reserve));
    await driver.call(needsPost ? 'post' : 'release', order);
  });
  return hasPassed && driver.history.calls.some((called) => called.order === order && isServed(called));
}

/** Places an order with the `Host` of the hooks, and if that fails, with the service's own. Returns whether the relay has changed its `Host`. */
export async function learnHostHeader(trial: HooksTrial): Promise<boolean> {
  const { fixture, setup } = trial.driver;
  const { relay, provider } = fixture;
  /** `keepsHost` is true while the relay passes on the header of the hooks. */
  if (relay?.http.keepsHost !== true || !trial.canKill) return false;
  const servesOneOrder = (): Promise<boolean> => servesOrder(trial, relay.url);
  /** A service may hang up on a wrong `Host`. That problem is set aside during the experiment, so that the order is not ended by it. */
  const { problem } = provider;
  provider.problem = undefined;
  const worksWithHostOfHooks = await servesOneOrder();
  provider.problem = problem;
  if (!worksWithHostOfHooks) return worksWithOwnHostHeader(trial.driver, servesOneOrder);
  setup.backends.vendorService?.host.keepHostOfHooks();
  return false;
}

/** Call this once the relay has changed its `Host`. The verdict of the trial is then withdrawn. */
export const rerunWithOwnHost = (trial: HooksTrial): never =>
  trial.endFor({ reason: 'needs its own host', saw: NEEDS_OWN_HOST });

/** Call this once the trial has ended. If the service has served no order of the run, `Host` may be the reason. */
export async function ruleOutHostHeader(trial: HooksTrial): Promise<void> {
  const { setup, history, hasSentRequests } = trial.driver;
  const host = setup.backends.vendorService?.host;
  /** `host.acceptedHeader` is `of the hooks` once the service is known to accept the header of the hooks. */
  if (host === undefined || !hasSentRequests || host.acceptedHeader === 'of the hooks') return;
  if (history.calls.some(isServed)) host.keepHostOfHooks();
  else if (await learnHostHeader(trial)) rerunWithOwnHost(trial);
}
