/**
 * An order does not end with the request that has met a fault. So a schedule that passes is run again with a client that goes on:
 * - After a single fault, the client sends a *sequel*: a later action, an abort or an undo. It does so after the background work
 *   that repairs the fault, and also *early*, before that work.
 * - If any request, a sequel too, was left without a clear response, a *patient* client asks again after time has passed.
 *
 * Neither counts as a fault. Each has a run of its own, since a retry or an undo could cover up what the fault has left.
 */
import type { Play } from './gap-search.ts';
import type { Part } from './job.ts';
import { hasPassed, type Run } from './run.ts';

/** The first run that does not pass; otherwise the plain one, from whose points longer schedules grow. */
export async function playWithSequels(part: Part, play: Play): Promise<Run | undefined> {
  const { schedule } = part;
  const plain = await play(part);
  if (plain === undefined || !hasPassed(plain) || plain.struck.length < schedule.length) return plain;
  /** After that fault keys and holds may have expired, and it has its own points for the requests that follow. */
  if (schedule.some(({ fault }) => fault === 'time-passes')) return plain;

  const isPatient = plain.mayAskLater === true;
  const answered = isPatient ? await play({ ...part, isPatient }) : plain;
  if (answered === undefined || !hasPassed(answered)) return answered;

  const runs = [answered];
  const late = (answered.sequels ?? []).map((sequel): Part => ({ ...part, sequel, isPatient }));
  const early = (plain.earlySequels ?? []).map((sequel): Part => ({ ...part, sequel, isSequelEarly: true }));
  for (const goingOn of schedule.length === 1 ? [...late, ...early] : []) {
    const first = await play(goingOn);
    const needsPatience = !goingOn.isPatient && hasPassed(first) && first?.mayAskLater === true;
    const run = needsPatience ? await play({ ...goingOn, isPatient: true }) : first;
    if (run === undefined || !hasPassed(run)) return run;
    runs.push(run);
  }
  return {
    ...plain,
    coveredMs: [plain, ...runs].find(({ coveredMs }) => coveredMs !== undefined)?.coveredMs,
    warnings: [...new Set(runs.flatMap(({ warnings }) => warnings))],
    exercised: [...new Set([plain, ...runs].flatMap(({ exercised = [] }) => exercised))],
  };
}
