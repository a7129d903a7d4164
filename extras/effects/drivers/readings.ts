/**
 * Reads the program's records (its books, lists and invariants) in the middle of a run, and says what the checker would find if the run ended there.
 * The waits use that to decide whether waiting longer could help. It is never the run's verdict.
 */

import { isCommandOrSql, queriesOf } from '../../../conformance/harness/effects-file/spec.ts';
import { isSql } from '../../../conformance/harness/events/records.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { check, type Verdict, type Violation } from '../check/check.ts';
import type { ClientOperation, RecordsSnapshot } from '../history/history.ts';
import { checkedEffectsOf } from '../history/writers.ts';
import type { ClientHistory } from './driver.ts';
import type { RunParts } from './run-parts.ts';

/** The waits of a run read the program's records, and the history so far, through these methods of the driver. */
export interface DriverRecordAccess {
  /** Returns all that the driver has recorded so far. */
  recorded(): ClientHistory;
  read(moment: RecordsSnapshot['moment']): Promise<RecordsSnapshot>;
  /** Adds a reading to the history. */
  addSnapshot(snapshot: RecordsSnapshot): void;
  /** The program cannot go on, because the harness keeps something back: a payment, a buyer's return, or a webhook. */
  isProgramWaitingForHarness(): boolean;
}

export interface DriverObserver extends DriverRecordAccess {
  /** Restarts the server if it has ended, and delivers the webhooks that are due. */
  ensureRunningAndDeliver(): Promise<void>;
}

/** Returns the books, lists and invariants of the file. An effect with `at` is counted at that provider, and needs no query. */
export const booksListsAndInvariantsOf = ({ spec }: Pick<RunParts, 'spec'>) => [
  ...checkedEffectsOf(spec).filter(({ at }) => at === undefined),
  ...spec.always,
];

/**
 * Reads all records. It returns the error if a query fails, as it may until a job has made what it reads. Sums, and invariants with `eventually`,
 * are read only with the moment `end`.
 */
export async function readRecordsDuringRun(
  context: RunParts,
  observer: DriverObserver,
  moment: 'idle' | 'end' = 'idle',
): Promise<RecordsSnapshot | CouldNotRun> {
  const { faults, log, watchdog } = context;
  const read = () => observer.read(moment);
  const records = booksListsAndInvariantsOf(context).flatMap(queriesOf);
  try {
    if (records.every(isSql)) return await read();
    const asksProgram = records.some(({ routes }) =>
      routes.some((route) => route.verb === 'list' && !isCommandOrSql(route)),
    );
    return await log.recordHarnessSpan('query', faults.duringQuery(read, asksProgram));
  } catch (error) {
    if (error instanceof CouldNotRun) return error;
    throw error;
  } finally {
    watchdog.stopTimeLimit();
  }
}

const asSuccess = (operation: ClientOperation): ClientOperation =>
  operation.isPending === true ? { ...operation, outcome: 'ok', isPending: false } : operation;

/**
 * Runs the checker as if `reading` were the last one. With `countsPendingAsDone`, a `pending` response is taken to promise its effects.
 * `hasPrepared` says that a database has an undecided prepared transaction.
 */
export function verdictAt(
  reading: RecordsSnapshot,
  context: RunParts,
  observer: Pick<DriverObserver, 'recorded'>,
  { countsPendingAsDone = false, hasPrepared = false } = {},
): Verdict {
  const soFar = observer.recorded();
  const operations = countsPendingAsDone ? soFar.operations.map(asSuccess) : soFar.operations;
  const snapshots = [...soFar.snapshots, { ...reading, moment: 'end' } as const];
  return check(context.spec, context.history({ ...soFar, operations, snapshots }, hasPrepared));
}

/** All violations of that verdict, also those that only follow from another. */
export function violationsAt(...moment: Parameters<typeof verdictAt>): readonly Violation[] {
  const { violations, consequences } = verdictAt(...moment);
  return [...violations, ...consequences];
}

/** What the responses and the providers show by themselves, for a moment at which the records cannot be read. */
export function violationsWithoutRecords(context: RunParts, observer: DriverObserver): readonly Violation[] {
  const empty: RecordsSnapshot = { moment: 'end', eventCount: context.events.length, records: [], invariants: [] };
  return violationsAt(empty, context, observer);
}
