/**
 * Hooks that lose a hold at a restart refuse the next call for that hold, and the refusal looks like a bug of that call. For example, a clean-up job
 * at the start ends each hold hours too early, and a `post` that was killed is refused at its second try.
 *
 * So a control run only makes a hold, restarts, and reads the balance. If the hold is gone, the report shows that simpler run.
 */

import { circumstancesOfInterruption, hasKilledService } from '../record/circumstances.ts';
import { type HookCounterexample, type HookFailure, withSimplerRun } from '../record/counterexample.ts';
import type { SuspectedBug, ViolationCode } from '../record/violation.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { Twins } from './twins.ts';

/** The hook and the code that a wrong balance after the restart is reported with. */
const ENDS_EARLY: SuspectedBug = { hook: 'reserve', code: 'hooks/hold-ends-early' };
/** The codes that blame the refused call itself. */
const OF_REFUSED_CALL: readonly ViolationCode[] = ['hooks/half-done', 'hooks/refused-without-reason'];

/** True if the trace has a kill, and the last call of the order was refused although the order had a hold. */
function isHoldRefusedAfterKill({ violation, trace, order }: HookCounterexample): boolean {
  const last = trace.calls.findLast((called) => called.order === order);
  const isRefusal = OF_REFUSED_CALL.includes(violation.code) && last?.outcome === 'refused';
  const hasKill = trace.events.some((event) => event.type === 'note' && event.kind === 'crash');
  return isRefusal && hasKill && (last.phaseBefore === 'held' || last.phaseBefore === 'posting');
}

/** The balance of the control run was right until its restart. */
function withRestartBlamed(failure: HookFailure, lostHold: HookCounterexample): HookFailure {
  const simpler = withSimplerRun(failure, lostHold);
  const { foundAs } = simpler.circumstances;
  const restart = circumstancesOfInterruption(lostHold.trace, ENDS_EARLY.hook, lostHold.order);
  return { ...simpler, circumstances: { ...restart, ...(foundAs !== undefined && { foundAs }) } };
}

export async function explainByRestart(trial: HooksTrial, failure: HookFailure): Promise<HookFailure> {
  const { driver } = trial;
  const { trace, order } = failure;
  const reserve = trace.calls.find((called) => called.order === order && called.hook === 'reserve');
  if (reserve === undefined || driver.accounts === undefined || !isHoldRefusedAfterKill(failure)) return failure;
  const twins = new Twins(trial);
  const { counterexamples } = await trial.controlRun(async () => {
    driver.beginTrace();
    await twins.repeat([reserve]);
    await trial.money.compareAll();
    await (hasKilledService(trace) ? driver.killService() : driver.kill());
    /** This starts the hooks again. */
    await driver.prepare();
    await trial.money.compareAll(ENDS_EARLY, 'After a restart');
  });
  const lostHold = counterexamples.find(({ violation }) => violation.code === ENDS_EARLY.code);
  const explained = lostHold === undefined ? failure : withRestartBlamed(failure, lostHold);
  await twins.releaseHolds();
  return explained;
}
