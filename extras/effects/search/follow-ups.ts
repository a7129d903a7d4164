/**
 * An order does not end with the request that got a fault. So a schedule that passes is run again with a client that goes on:
 * - After a single fault, the client sends a *follow-up* (stored in `sequels`): a later action, an abort or an undo. It does so after the background work
 *   that repairs the fault, and also *early*, before that work.
 * - If any request, a follow-up too, was left without a clear response, the client asks again after time has passed. The run says so by `mayAskLater`.
 * - The run may have met a choice, such as whether a webhook or a retry comes first. The other choice is a *variant*.
 *
 * None of these counts as a fault. Each has a run of its own, since a retry or an undo could cover up what the fault has left.
 */

import { distinctRemarks } from '../../../properties/results/remarks/index.ts';
import type { ClientVariant } from '../drivers/run-options.ts';
import type { RunOnce } from './gap-search.ts';
import type { RunRequest } from './job.ts';
import { missedScheduledFault } from './levels.ts';
import { hasPassed, type RunSummary } from './run.ts';

/** Returns the first run that does not pass. If all pass, it returns the plain run, from whose points longer schedules grow. */
export async function runWithFollowUps(runRequest: RunRequest, runOnce: RunOnce): Promise<RunSummary | undefined> {
  const { schedule } = runRequest;
  const plain = await runOnce(runRequest);
  if (plain === undefined || !hasPassed(plain) || missedScheduledFault({ schedule, run: plain })) return plain;

  const variants = new Map<ClientVariant, RunSummary>();
  for (const variant of plain.variants ?? []) {
    const run = await runOnce({ ...runRequest, variant });
    if (run === undefined || !hasPassed(run)) return run;
    variants.set(variant, run);
  }
  /** After `time-passes`, keys and holds may have expired, so no follow-up is sent. That fault has its own points for the requests that follow. */
  if (schedule.some(({ fault }) => fault === 'time-passes')) return joinRuns(plain, [plain, ...variants.values()]);

  /** A client that asks again may learn the outcome, so its run replaces the `first` one, unless it has missed the fault. */
  async function askAgainLater(request: RunRequest, first: RunSummary): Promise<RunSummary | undefined> {
    const patient = await runOnce({ ...request, retriesAfterLongPauses: true });
    return patient !== undefined && missedScheduledFault({ schedule, run: patient }) ? first : patient;
  }
  const isPatient = plain.mayAskLater === true;
  const answered = isPatient ? await askAgainLater(runRequest, plain) : plain;
  if (answered === undefined || !hasPassed(answered)) return answered;

  const runs = [answered, ...variants.values()];
  /** A client that goes on must learn the outcome of each accepted request. */
  const variant = 'a repeat of the accepted request';
  const sequels = new Set([answered, variants.get(variant)].flatMap((run) => run?.sequels ?? []));
  const late = [...sequels].map(
    (sequel): RunRequest => ({ ...runRequest, followUpAction: sequel, retriesAfterLongPauses: isPatient, variant }),
  );
  const early = (plain.earlySequels ?? []).map(
    (sequel): RunRequest => ({ ...runRequest, followUpAction: sequel, isFollowUpEarly: true, variant }),
  );
  for (const withSequel of schedule.length === 1 ? [...late, ...early] : []) {
    const first = await runOnce(withSequel);
    const needsPatience = !withSequel.retriesAfterLongPauses && hasPassed(first) && first?.mayAskLater === true;
    const run = needsPatience ? await askAgainLater(withSequel, first) : first;
    if (run === undefined || !hasPassed(run)) return run;
    runs.push(run);
  }
  return joinRuns(plain, runs);
}

/** Returns the plain run with the warnings of these runs, and with the cases that any of them has exercised. */
function joinRuns(plain: RunSummary, runs: readonly RunSummary[]): RunSummary {
  return {
    ...plain,
    coveredMs: [plain, ...runs].find(({ coveredMs }) => coveredMs !== undefined)?.coveredMs,
    warnings: [...distinctRemarks(runs.flatMap(({ warnings }) => warnings))],
    exercised: [...new Set([plain, ...runs].flatMap(({ exercised = [] }) => exercised))],
  };
}
