/**
 * The order of the control runs. Each takes a failure, and returns it with what the control run has shown of its cause.
 *
 * `circumstances.after` says what had happened before the violation, and is `unknown` while nothing shows whether an interruption matters.
 * `circumstances.needs` is set once the failure is known to need another replica. A control run that finds a simpler failure replaces the `trace`.
 */

import { circumstancesOfInterruption } from '../record/circumstances.ts';
import type { HookFailure } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { explainByShrinking } from './history-control.ts';
import { explainByInterruption } from './interruption-control.ts';
import { explainByReplicas } from './replica-control.ts';
import { explainByRestart } from './restart-control.ts';
import { explainByWait } from './wait-control.ts';

/** Call this once the case has ended. It changes what a failure shows and advises, and never whether there is one. */
export async function withCause(trial: HooksTrial, found: HookFailure): Promise<HookFailure> {
  const { violation, trace, order } = found;
  const { after } = found.circumstances;
  if (trial.openHistory !== undefined)
    return explainByReplicas(trial, await explainByShrinking(trial, found, trial.openHistory));
  /** If the kills are power cuts, the runner makes control runs of its own. */
  if (after === 'unknown' && trial.options.power !== undefined) {
    const circumstances = { ...circumstancesOfInterruption(trace, violation.hook, order), control: 'none' } as const;
    return explainByReplicas(trial, { ...found, circumstances });
  }
  /** A broken invariant stays broken, so no control run can tell anything more. */
  if (violation.isOfInvariant === true) return found;
  if (after === 'wait') return explainByReplicas(trial, await explainByWait(trial, found));
  if (after !== 'unknown') return explainByReplicas(trial, found);
  const explained = await explainByReplicas(trial, await explainByInterruption(trial, found));
  const hasBetterCause = explained.trace !== trace || explained.circumstances.needs !== undefined;
  return hasBetterCause ? explained : explainByRestart(trial, explained);
}
