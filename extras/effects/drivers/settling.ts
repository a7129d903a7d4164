/**
 * Has the last two steps of a run, which all drivers take: calls that a fault has delayed arrive, and the file's `recover` command repairs what it
 * can. The `tracer` exists only in the replay of a failure, and finds out when a record became wrong.
 */

import { PROGRAM } from '../../../conformance/harness/events/events.ts';
import { watchWhetherJobActs } from '../clock/jobs.ts';
import type { RunContext } from './run-context.ts';
import { waitUntilOnlyPolling } from './short-waits.ts';

/** Lets every call arrive that is still on its way. */
export async function deliverLateCalls({ until, provider }: RunContext): Promise<void> {
  await until(provider.idle());
  await until(provider.deliverLate());
}

/** Runs the file's `recover` command, if it has one. A server or a worker may finish the repair after it. */
export async function runRecoverCommand(context: RunContext): Promise<void> {
  const { spec, log, tracer } = context;
  if (spec.recover === undefined) return;
  context.provider.endOutages({ alsoOfWorker: true });
  await tracer?.readRecordIfSafe();
  log.note(PROGRAM, 'runs its "recover" command');
  log.phase = 'recover';
  /** The report warns if `recover` never changes anything in any run. */
  const stopWatchingJob = watchWhetherJobActs(context, spec.recover);
  await log.recordHarnessSpan('recover', context.awaiting(context.helper('recover', spec.recover)));
  await tracer?.readRecordIfSafe();
  if (context.target?.exit === undefined) await waitUntilOnlyPolling(context);
  stopWatchingJob();
  await deliverLateCalls(context);
}
