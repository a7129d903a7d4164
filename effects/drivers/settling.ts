/** How a run ends: late calls arrive, the program's repair runs, and the file's clock passes. */
import { watchJob } from '../clock/jobs.ts';
import { SOON_MS } from '../clock/time.ts';
import { PROGRAM } from '../history/events.ts';
import { awaitQuiet } from './quiet.ts';
import type { RunContext } from './run-context.ts';

/** Lets every call arrive that is still on its way. */
export async function deliverLateCalls({ until, provider }: RunContext): Promise<void> {
  await until(provider.idle());
  await until(provider.deliverLate());
}

/** Runs the file's `recover` command, if it has one. A server or a worker may finish the repair after it. */
export async function recover(context: RunContext): Promise<void> {
  const { spec, log, tracer } = context;
  if (spec.recover === undefined) return;
  context.provider.endOutages({ alsoOfWorker: true });
  await tracer?.step();
  log.note(PROGRAM, 'runs its "recover" command');
  log.phase = 'recover';
  /** The report warns if `recover` never changes anything in any run. */
  const stopWatchingJob = watchJob(context, spec.recover);
  await log.aside('recover', context.hurrying(context.helper('recover', spec.recover)));
  await tracer?.step();
  if (context.target?.exit === undefined) await awaitQuiet(context);
  stopWatchingJob();
  await deliverLateCalls(context);
}

/** Under a clock, the file's `clock` passes at the end of a run. `afterStep` restarts what has crashed, and delivers webhooks. */
export async function letTimePass(context: RunContext, afterStep = async () => {}): Promise<void> {
  if (context.time === undefined) return;
  /** The driver of actions has made this wait itself. */
  if (context.action === undefined) await awaitQuiet(context, SOON_MS);
  await deliverLateCalls(context);
  await context.time.finish(afterStep);
  await context.faults.within(null, () => awaitQuiet(context));
}
