/**
 * With `--power-loss`, a kill also takes back what the program had written and not synced. This file finds out whether that loss is
 * the cause of a failure. It runs the schedule again with plain kills. If it passes then, further runs find the file whose loss
 * matters, and that becomes the cause.
 */
import { findLossThatCausedFailure, reasonOfLoss } from '../../../conformance/harness/power/blame.ts';
import type { ReplayControl } from '../../../conformance/harness/power/supply.ts';
import type { Job, RunRequest } from './job.ts';
import { hasPassed, type RunSummary } from './run.ts';

/** A `ReplayControl` says which unsynced writes a kill loses. With the empty one, it loses none. */
const PLAIN_KILLS: ReplayControl = {};

/**
 * Returns the run, with the lost file as the cause of its findings if that loss explains them. `run` must be the job's last one. `culprits` has the files whose
 * loss has caused earlier failures.
 */
export async function withMissingSync(
  run: RunSummary,
  job: Job,
  runRequest: RunRequest,
  culprits: Set<string>,
): Promise<RunSummary> {
  const { cuts } = job;
  const hasLostData = cuts.some(({ losses }) => losses.length > 0);
  if (run.broken.length === 0 || !hasLostData) return run;

  /** A pass counts only if it got as many faults as the failure. */
  const passesWith = async (control: ReplayControl): Promise<boolean> => {
    const again = await job.runFresh({ ...runRequest, control });
    return again !== undefined && hasPassed(again) && again.struck.length === run.struck.length;
  };
  if (!(await passesWith(PLAIN_KILLS))) return run;
  const culprit = await findLossThatCausedFailure(cuts, { culprits }, passesWith);
  if (culprit === undefined) return run;

  const reason = reasonOfLoss(culprit);
  const cause = `the power cut took back a change of ${culprit.loss.path}`;
  return { ...run, harms: run.harms.map((finding) => ({ ...finding, cause, fix: '', reason, isTraceable: false })) };
}
