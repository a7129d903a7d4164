/** How a run waits for the program to finish its work: until it is quiet, until late calls have arrived, and for its repair. */
import { watchJob } from '../clock/jobs.ts';
import { SOON_MS } from '../clock/time.ts';
import { type Event, PROGRAM } from '../history/events.ts';
import type { RunContext } from './run-context.ts';

/** A program that does something new in so many waits in a row is checked as it is then. */
const MAX_WAITS = 10;

/**
 * Waits until the program has done nothing new for `limits.settleMs`. A call that it has made before in this wait, and that
 * changes nothing, is not new, so a program that polls is quiet too. Under a clock, the first wait lasts at least `leastMs`.
 */
export function awaitQuiet(context: RunContext, leastMs = 0): Promise<void> {
  const { watchdog, events, time } = context;
  const { settleMs } = context.spec.limits;
  const knownCalls = new Set<string>();
  const isNew = (event: Event): boolean => {
    if (event.type !== 'call' || event.changes.length > 0 || event.fault !== null) return true;
    const call = `${event.to} ${event.label}`;
    const isKnown = knownCalls.has(call);
    knownCalls.add(call);
    return !isKnown;
  };
  return context.inBackground(async () => {
    for (let waits = 0; waits < MAX_WAITS; waits++) {
      const from = events.length;
      watchdog.stopWatching();
      await (time?.keeper.wait(Math.max(settleMs, waits === 0 ? leastMs : 0)) ?? context.pause(settleMs));
      watchdog.watch('a call to a service', false);
      await context.until(context.provider.idle());
      watchdog.throwIfHalted();
      if (events.slice(from).filter(isNew).length === 0) return;
    }
  });
}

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
  const endJob = watchJob(context, spec.recover);
  await log.aside('recover', context.hurrying(context.helper('recover', spec.recover)));
  await tracer?.step();
  if (context.target?.exit === undefined) await awaitQuiet(context);
  endJob();
  await deliverLateCalls(context);
}

/** Under a clock, the file's `clock` passes at the end of a run. `afterStep` restarts what has crashed, and delivers webhooks. */
export async function letTimePass(context: RunContext, afterStep = async () => {}): Promise<void> {
  if (context.time === undefined) return;
  if (context.action === undefined) await awaitQuiet(context, SOON_MS);
  await deliverLateCalls(context);
  await context.time.finish(afterStep);
  await context.faults.within(null, () => awaitQuiet(context));
}
