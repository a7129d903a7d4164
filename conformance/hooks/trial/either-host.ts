/** Lets a trial change the `Host` that its relay sends. `provider/host-choice.ts` says why. */
import type { HooksDriver } from './driver.ts';

/** A service may hang up on a wrong `Host`. That is a problem of the set-up only if the experiment does not help. */
export async function triesOwnHost({ fixture, setup }: HooksDriver, works: () => Promise<boolean>): Promise<boolean> {
  const { relay, provider } = fixture;
  const { problem } = provider;
  if (relay === undefined || setup.backends.vendorService === undefined) return false;
  provider.problem = undefined;
  const helps = await setup.backends.vendorService.host.triesOwnHost(relay.http, works);
  if (!helps) provider.problem = problem;
  return helps;
}

/** Hooks may log in while they start. */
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
    if (!hasCalledService || !(await triesOwnHost(driver, startsAgain))) throw error;
  }
}
