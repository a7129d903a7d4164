/**
 * A program that gives up a job which it has accepted must leave a record of that, such as a row in the state "failed". This file tells `queued-jobs.ts` and
 * `warnings.ts` whether the harness has seen such a record in the books, or could have overlooked a later retry. The *horizon* is the time that the harness
 * lets pass at the end of a run.
 */
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import { stateOf } from '../history/counts.ts';
import { type ClientOperation, type RecordReading, type RunHistory, snapshotAt } from '../history/history.ts';
import { hasWritten } from '../history/statements.ts';
import { timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';
import { jobLeftNoRecord } from './vanished-jobs.ts';

export const HOW_TO_DECLARE_FAILED_JOBS =
  'If the program records failed jobs, let a book read that record, and list the failed state under "gone", as in "state": "/state", "stands": ["done"], "gone": ["failed"]';

const recordsOf = ({ order }: ClientOperation, history: RunHistory): readonly RecordReading[] =>
  snapshotAt('end', history)?.records.filter((record) => record.order === order) ?? [];

/** Whether a record of the order has an item in a state that the file lists under `gone`. */
export const isBookedAsFailed = (operation: ClientOperation, history: RunHistory): boolean =>
  recordsOf(operation, history).some(({ revertedItems = 0 }) => revertedItems > 0);

/**
 * Whether the books record the failure: they do not say "done", and they have a state under `gone`, or their table was written after the failed call `error`.
 */
export function isFailureRecorded(
  error: CallEvent,
  operation: ClientOperation,
  spec: Spec,
  history: RunHistory,
): boolean {
  const isBookedAsDone = recordsOf(operation, history).some(
    ({ effect, changes }) => operation.claims[effect] === 'stands' && stateOf(changes) === 'stands',
  );
  if (isBookedAsDone) return false;
  if (isBookedAsFailed(operation, history)) return true;
  if (jobLeftNoRecord(operation, spec, history)) return false;
  const tablesOfBooks = wordsOfQuery(spec.books.map((book) => routeOf(book, 'list')?.sql).join(' '));
  return callsIn(history.events).some(
    (call) => timeOf(call) > timeOf(error) && touchesOneOf(tablesOfBooks, call) && hasWritten(call, history.events),
  );
}

/** Names the places that may keep a job, for a warning: the servers that the harness starts (`installed`), and those at the ports under `allow`. */
export function placesThatMayKeepJobs({ installed, allow = [] }: Spec): readonly string[] {
  const servers = [...installed.map(({ name }) => name), ...allow.map((port) => `the server at ${port}`)];
  return servers.length > 0 ? servers : ['the data folder'];
}

/** A backoff is taken to grow by no more than this factor from one try to the next. */
const MOST_GROWTH = 5;

/** Whether the pauses between these tries have grown so far that the next try may come after the horizon. */
export function mayRetryAfterHorizon(tries: readonly CallEvent[], spec: Spec, { isInRealTime }: RunHistory): boolean {
  const pausesMs = tries.slice(1).map(({ clockMs = 0 }, index) => clockMs - (tries[index]?.clockMs ?? 0));
  const horizonMs = isInRealTime === true ? spec.limits.repairMs : horizonOf(spec);
  return MOST_GROWTH * Math.max(0, ...pausesMs) > horizonMs;
}
