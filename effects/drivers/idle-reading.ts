/**
 * Under a clock, much time passes at the end of a run, and a violation may expire unseen meanwhile. For example, a seat is held
 * twice, and both holds have lapsed a day later. So the records are also read earlier, as soon as the program is idle. That is the
 * *idle reading*. It is taken where a run without a clock would end, and the program first gets the same chances of a repair.
 */
import { CouldNotRun } from '../../io/could-not-run.ts';
import { check, type Violation } from '../check/check.ts';
import { callsIn } from '../history/events.ts';
import type { Snapshot } from '../history/history.ts';
import { isSql } from '../history/records.ts';
import { countedEffectsOf } from '../history/writers.ts';
import type { ClientHistory } from './driver.ts';
import type { RunContext } from './run-context.ts';
import { deliverLateCalls, recover } from './settling.ts';

/** The books, lists and invariants. */
const recordsOf = ({ spec }: RunContext) => [
  ...countedEffectsOf(spec).filter(({ at }) => at === undefined),
  ...spec.always,
];

/** It is not taken after the fault `time-passes`, since no run without a clock is comparable to that one. */
export const needsIdleReading = (context: RunContext): boolean =>
  context.time !== undefined && context.time.jumpMs === undefined && recordsOf(context).length > 0;

/**
 * Whether something may yet make a repair: the file's worker, or a server that has called a provider or met a fault in the
 * background.
 */
export function mayRepairInBackground({ spec, events }: RunContext): boolean {
  const background = callsIn(events).filter(({ phase }) => phase === 'background');
  return spec.worker !== undefined || background.some(({ fault, isStatement }) => fault !== null || !isStatement);
}

/** The violations that count in the idle reading. Any other may be a book that only lags, and that catches up before the end. */
const countsWhenIdle = ({ rule, account }: Violation): boolean =>
  rule === 'EFFECT-INVARIANT' || (rule === 'SAGA-DOUBLE' && account?.isAtProvider === false);

interface Running {
  readonly context: RunContext;
  readonly process: { awaitIdle(): Promise<void> };
}

/**
 * Returns the idle reading, as a list of one snapshot. The program must be idle. `read` takes a snapshot, and `recorded` gives
 * all else that the driver has recorded so far. If a query fails, the list is empty, since the query may need something that
 * only a timer makes.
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

/** Reads the records. While they show a violation, it waits for background work, then lets late calls arrive and runs `recover`. */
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
    /** The checker needs a snapshot of the end, so this one stands for both. */
    const snapshots = [...soFar.snapshots, idle, { ...idle, moment: 'end' } as const];
    const { violations, consequences } = check(spec, context.history({ ...soFar, snapshots }));
    return [...violations, ...consequences].some(countsWhenIdle);
  };

  let idle = await readNow();
  const deadline = context.now() + spec.limits.repairMs;
  while (needsRepair(idle) && mayRepairInBackground(context) && context.now() < deadline) {
    await process.awaitIdle();
    idle = await readNow();
  }
  if (!needsRepair(idle)) return idle;
  /** `recover` leaves the log in its own phase, but this run goes on afterwards. */
  const { phase } = log;
  await faults.within(null, async () => {
    await deliverLateCalls(context);
    await recover(context);
  });
  log.phase = phase;
  return readNow();
}
