/**
 * Under a clock, much time passes at the end of a run. A second hold, or a broken invariant, might expire unseen meanwhile. So
 * the records are also read where a run without a clock would end, after the same chances of a repair.
 */
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { check, type Violation } from '../check/check.ts';
import { callsIn } from '../history/events.ts';
import type { Snapshot } from '../history/history.ts';
import { isSql } from '../history/records.ts';
import { countedEffectsOf } from '../history/writers.ts';
import type { ClientHistory } from './driver.ts';
import type { RunContext } from './run-context.ts';
import { deliverLateCalls, recover } from './settling.ts';

const recordsOf = ({ spec }: RunContext) => [
  ...countedEffectsOf(spec).filter(({ at }) => at === undefined),
  ...spec.always,
];

/** A schedule that lets time pass has no counterpart without a clock. */
export const needsIdleReading = (context: RunContext): boolean =>
  context.time !== undefined && context.time.jumpMs === undefined && recordsOf(context).length > 0;

/** A server that calls a provider in the background, or that a fault has hit there, is its own worker. */
export function hasWorker({ spec, events }: RunContext): boolean {
  const background = callsIn(events).filter(({ phase }) => phase === 'background');
  return spec.worker !== undefined || background.some(({ fault, isStatement }) => fault !== null || !isStatement);
}

/** A book that only lags may catch up until the end. These violations count as soon as the program is idle. */
const cannotCatchUp = ({ rule, account }: Violation): boolean =>
  rule === 'EFFECT-INVARIANT' || (rule === 'SAGA-DOUBLE' && account?.isAtProvider === false);

interface Running {
  readonly context: RunContext;
  readonly process: { awaitIdle(): Promise<void> };
}

/**
 * The program must be idle. `read` takes a snapshot, and `recorded` gives all else that the driver has recorded so far. There is no
 * reading if a query fails, since it may need something that only a timer makes.
 */
export async function takeIdleReading(
  running: Running,
  read: (moment: Snapshot['moment']) => Promise<Snapshot>,
  recorded: () => ClientHistory,
): Promise<readonly Snapshot[]> {
  try {
    return [await readAfterRepairs(running, read, recorded)];
  } catch (error) {
    if (!(error instanceof UnreadableRecord)) throw error;
    const text = `the records could not be read before time passed, so a violation that expires is not seen: ${error.message}`;
    running.context.lookups.miss(['clock'], text, false);
    return [];
  }
}

class UnreadableRecord extends Error {}

async function readAfterRepairs(
  { context, process }: Running,
  read: (moment: Snapshot['moment']) => Promise<Snapshot>,
  recorded: () => ClientHistory,
): Promise<Snapshot> {
  const { spec, faults, log } = context;
  const readIdle = () =>
    read('idle').catch((error: unknown) => {
      throw error instanceof CouldNotRun ? new UnreadableRecord(error.message) : error;
    });
  const readNow = () => (recordsOf(context).every(isSql) ? readIdle() : faults.duringQuery(readIdle));
  const needsRepair = (idle: Snapshot): boolean => {
    const soFar = recorded();
    const snapshots = [...soFar.snapshots, idle, { ...idle, moment: 'end' } as const];
    const { violations, consequences } = check(spec, context.history({ ...soFar, snapshots }));
    return [...violations, ...consequences].some(cannotCatchUp);
  };

  let idle = await readNow();
  const deadline = context.now() + spec.limits.repairMs;
  while (needsRepair(idle) && hasWorker(context) && context.now() < deadline) {
    await process.awaitIdle();
    idle = await readNow();
  }
  if (!needsRepair(idle)) return idle;
  const { phase } = log;
  await faults.within(null, async () => {
    await deliverLateCalls(context);
    await recover(context);
  });
  log.phase = phase;
  return readNow();
}
