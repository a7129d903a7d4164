/** After a jump of the clocks, right hooks may stop working: a login has expired, a signature looks too old, or a lease outlasts the jump. */
import type { HooksTrial } from '../trial/trial.ts';

/** Ends the attempts without blame. */
export class HooksHaveStopped extends Error {}

/** Makes attempts that let days pass. If the hooks stop working, `Not tested` says that `what` has missed some faults. */
export async function whileHooksWork(trial: HooksTrial, what: string, attempts: () => Promise<unknown>): Promise<void> {
  try {
    await attempts();
  } catch (error) {
    if (!(error instanceof HooksHaveStopped)) throw error;
    for (const order of trial.driver.history.orders.slice(-2)) trial.money.ignoreAccountOf(order);
    trial.findings.gaps.add(
      `some faults in ${what}, since the hooks stopped working after some days on the moved clock: let the test start each server, so that its clock moves too`,
    );
  }
}
