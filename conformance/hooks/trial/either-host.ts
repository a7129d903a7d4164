/**
 * The relay between the hooks and the vendor's service first passes on the HTTP header `Host` of the hooks, which names the relay. Some services refuse
 * that, and need their own address there. This file lets a trial try the second value. `../provider/host-choice.ts` keeps the result.
 */
import type { HooksDriver } from './driver.ts';

/**
 * Returns whether `works` succeeds once the relay sends the service's own address as `Host`. A service may hang up on a wrong `Host`, which sets
 * `provider.problem`. That error of the set-up is cleared for the experiment, and is put back if the experiment does not help.
 */
export async function worksWithOwnHostHeader(
  { fixture, setup }: HooksDriver,
  works: () => Promise<boolean>,
): Promise<boolean> {
  const { relay, provider } = fixture;
  const { problem } = provider;
  if (relay === undefined || setup.backends.vendorService === undefined) return false;
  provider.problem = undefined;
  const helps = await setup.backends.vendorService.host.worksWithOwnHost(relay.http, works);
  if (!helps) provider.problem = problem;
  return helps;
}

/** Starts the hooks. They may log in at the service while they start, so a start that fails after a request is tried again with the other `Host`. */
export async function startWithEitherHost(driver: HooksDriver): Promise<void> {
  async function startsAgain(): Promise<boolean> {
    try {
      await driver.fixture.connection.kill();
      await driver.start();
      return true;
    } catch {
      return false;
    }
  }
  try {
    await driver.start();
  } catch (error) {
    const hasCalledService = driver.provider.traffic > 0;
    if (!hasCalledService || !(await worksWithOwnHostHeader(driver, startsAgain))) throw error;
  }
}
