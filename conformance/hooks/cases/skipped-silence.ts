/**
 * Lets a case move the clock of the hooks through *silences* (requests without a reply), so that a client's timeout of five seconds takes a moment.
 *
 * The clocks of the service and the stores stay, since servers with a clock of their own would cost a start for each case. Right hooks may
 * mind that: for example, their request has a deadline, which has not passed for the service when the request arrives late. So only a pass
 * counts on the moved clock. After any other end, the runner reruns the case in real time.
 */

import { RerunRequest } from '../../harness/trial.ts';
import { sleep } from '../../io/clock.ts';
import { RULE_OF_HOOK, type ViolationCode } from '../record/violation.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { areBooksRelayed } from '../trial/may-skip.ts';
import { postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { HooksCase } from './case.ts';

/** Right hooks respond so if their service turns away a request from the future. */
export const NO_DEFINITE_RESPONSE: readonly ViolationCode[] = ['hooks/never-clear', 'hooks/throws'];

/** True if the books no longer keep an invariant. A rerun would then ignore the invariant, so the first run must count. */
async function areBooksBroken({ invariants }: HooksTrial): Promise<boolean> {
  return (await invariants.fullCheck?.().catch(() => undefined)) !== undefined;
}

/** True if a later case meets state that has seen the moved clock: at the top of a function's module, in a service, or in a store. */
const hasLastingState = ({ driver: { fixture }, canKill }: HooksTrial): boolean =>
  fixture.isFunction || (canKill && (fixture.service !== undefined || fixture.stores.length > 0));

/**
 * State that outlives the case may mind that time goes backwards, as some id generators do, and a service that wants rising timestamps. If
 * the hooks cannot pay an order on the real clock, this waits until that clock has caught up.
 */
async function returnToRealTime(trial: HooksTrial, clock: HooksClock): Promise<void> {
  const { skippedMs } = clock;
  if (!trial.driver.fixture.isFunction) await trial.driver.kill();
  clock.resetToRealTime();
  const order = trial.driver.helperOrder();
  const isPaid = (await trial.driver.pay(order)) === 'done';
  trial.money.ignoreAccountOf(order);
  if (!isPaid) await sleep(skippedMs);
}

/** The provider gets `skipSilence` only if a first payment shows that the books are behind the relays, and the hooks call no other machine. */
async function runOnMovedClock({ run }: HooksCase, trial: HooksTrial, clock: HooksClock): Promise<void> {
  const { driver } = trial;
  const maySkip = (await areBooksRelayed(driver, postedOrder(trial))) && !trial.findings.callsOtherMachine;
  if (maySkip) driver.provider.skipSilence = (silence) => clock.skipSilence(silence);
  try {
    await run(trial);
    await trial.money.compareAll();
  } catch (error) {
    if (error instanceof RerunRequest) throw error;
    if (clock.skippedMs === 0 || driver.fixture.problem !== undefined || (await areBooksBroken(trial))) throw error;
    const { failure } = trial;
    const saw = failure?.violation.saw ?? driver.fixture.withoutSecrets(String(error));
    const isHarmful =
      failure !== undefined && !failure.mayBeLate && !NO_DEFINITE_RESPONSE.includes(failure.violation.code);
    const brokenRule = isHarmful ? RULE_OF_HOOK[failure.violation.hook] : undefined;
    trial.endFor({ reason: 'went wrong on the moved clock', saw, brokenRule });
  }
  if (hasLastingState(trial) && clock.skippedMs > 0) await returnToRealTime(trial, clock);
}

export const skippingSilences = (hooksCase: HooksCase): HooksCase => ({
  ...hooksCase,
  skipsSilences: true,
  run(trial) {
    /** A case that is rerun may have a clock for the retries of jobs, which is not for its silences. */
    const { clock, runSetup } = trial.driver.fixture;
    return clock === undefined || runSetup.clock !== 'hooks'
      ? hooksCase.run(trial)
      : runOnMovedClock(hooksCase, trial, clock);
  },
});
