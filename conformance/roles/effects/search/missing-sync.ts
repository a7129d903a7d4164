/** A failure is laid to a missing sync only if its schedule passes with plain kills. */
import { culpritIn, reasonOf } from '../../../power/blame.ts';
import type { Control } from '../../../power/supply.ts';
import type { Job, Part } from './job.ts';
import type { Run } from './run.ts';

/** `run` is the job's last one. `culprits`: the files whose loss has caused earlier failures. */
export async function withMissingSync(run: Run, job: Job, part: Part, culprits: Set<string>): Promise<Run> {
  const { cuts } = job;
  const passesWith = async (control: Control): Promise<boolean> => {
    const again = await job.playFresh({ ...part, control });
    return again?.unjudged === null && again.broken.length === 0 && again.struck.length === run.struck.length;
  };
  const hasLost = cuts.some(({ losses }) => losses.length > 0);
  if (run.broken.length === 0 || !hasLost || !(await passesWith({}))) return run;
  const culprit = await culpritIn(cuts, { culprits }, passesWith);
  if (culprit === undefined) return run;
  const reason = reasonOf(culprit);
  const cause = `the power cut took back a change of ${culprit.loss.path}`;
  return { ...run, harms: run.harms.map((harm) => ({ ...harm, cause, fix: '', reason, isTraceable: false })) };
}
