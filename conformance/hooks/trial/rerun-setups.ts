/**
 * Decides how a case is rerun after it has gone wrong. Each function returns the changes to the set-up, which `one-process.ts` applies. Two rules hold.
 *
 * A rerun first makes only the attempt (one call with one interruption) that has failed. If that fails again, the case has its verdict, and the hundreds
 * of calls before that attempt are saved.
 *
 * The default replicas must not blame a program that is right as one process, such as one whose lock is a mutex. But a bug that shows by luck must not
 * be blamed on the replicas either. So what goes wrong on replicas that the user has not asked for goes through these stages:
 *
 * | Stage | Processes | Attempts | If it goes wrong | If it passes |
 * | --- | --- | --- | --- | --- |
 * | `alone` | one | the failed one | the case fails | `again` |
 * | `again` | two | the failed one | `last` | `all again` |
 * | `all again` | two | all | `last` | the warning `violated-once` |
 * | `last` | one | all | the case fails | the warning `needs-one-replica`, and later cases have one process |
 */
import type { AttemptId, CaseRunSetup } from '../fixture/case-run-setup.ts';

type Stage = NonNullable<CaseRunSetup['replicaStage']>;

export function runSetupAt(replicaStage: Stage, failedAttempt: AttemptId | undefined): Partial<CaseRunSetup> {
  const isOneProcess = replicaStage === 'alone' || replicaStage === 'last';
  const hasAllAttempts = replicaStage === 'all again' || replicaStage === 'last';
  return { replicaStage, isOneProcess, onlyAttempt: hasAllAttempts ? undefined : failedAttempt };
}

/** Returns the set-up that follows a run which has gone wrong on the default replicas. */
export const runSetupAfterTrouble = (
  { replicaStage }: CaseRunSetup,
  failedAttempt: AttemptId | undefined,
): Partial<CaseRunSetup> => runSetupAt(replicaStage === undefined ? 'alone' : 'last', failedAttempt);

/** Returns the set-up that follows a run which has passed, or undefined if that pass is the verdict of the case. */
export function runSetupAfterPass({ replicaStage, onlyAttempt }: CaseRunSetup): Partial<CaseRunSetup> | undefined {
  if (replicaStage === 'alone') return runSetupAt('again', onlyAttempt);
  if (replicaStage === 'again') return runSetupAt('all again', onlyAttempt);
  return onlyAttempt === undefined ? undefined : { onlyAttempt: undefined };
}
