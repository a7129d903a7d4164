/** The order of the control runs. Each takes a failure, and returns it with what the control run has shown of its cause. */

import { interruptedBy } from '../record/circumstances.ts';
import type { Failure } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { explainByInterruption } from './interruption-control.ts';
import { explainByReplicas } from './replica-control.ts';
import { explainByRestart } from './restart-control.ts';
import { explainByStartUp } from './start-up-control.ts';

/** Call this once the case has ended. It changes what a failure shows and advises, and never whether there is one. */
export async function withCause(trial: HooksTrial, found: Failure): Promise<Failure> {
  const { violation, trace, order } = found;
  const isUnexplained = found.circumstances.after === 'unknown';
  /** If the kills are power cuts, the runner makes control runs of its own. */
  const hasPowerCuts = trial.options.power !== undefined;
  const first =
    isUnexplained && hasPowerCuts ? { ...found, circumstances: interruptedBy(trace, violation.hook, order) } : found;
  /** A broken invariant stays broken, so no control run can tell anything more. */
  const needsControl = isUnexplained && !hasPowerCuts && violation.isOfInvariant !== true;
  const ofInterruption = needsControl ? await explainByInterruption(trial, first) : first;
  const explained = await explainByStartUp(trial, await explainByReplicas(trial, ofInterruption));
  const { needs, startUp } = explained.circumstances;
  const hasBetterCause = explained.trace !== trace || needs !== undefined || startUp !== undefined;
  return needsControl && !hasBetterCause ? explainByRestart(trial, explained) : explained;
}
