/** An accepted job that is not done must leave a trace. This file says whether the harness has seen one, or could have overlooked one. */
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import { stateOf } from '../history/counts.ts';
import { type History, type Operation, type RecordReading, snapshotAt } from '../history/history.ts';
import { hasWritten } from '../history/statements.ts';
import { timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';
import { hasVanished } from './vanished-jobs.ts';

export const HOW_TO_DECLARE_FAILED_JOBS =
  'If the program records failed jobs, let a book read that record, and list the failed state under "gone", as in "state": "/state", "stands": ["done"], "gone": ["failed"]';

const recordsOf = ({ order }: Operation, history: History): readonly RecordReading[] =>
  snapshotAt('end', history)?.records.filter((record) => record.order === order) ?? [];

export const isBookedAsFailed = (operation: Operation, history: History): boolean =>
  recordsOf(operation, history).some(({ revertedItems = 0 }) => revertedItems > 0);

/**
 * Whether the books tell of the failure: they do not say "done", and they have a state under `gone`, or their table was written
 * after the error.
 */
export function isFailureRecorded(error: CallEvent, operation: Operation, spec: Spec, history: History): boolean {
  const isBookedAsDone = recordsOf(operation, history).some(
    ({ effect, changes }) => operation.claims[effect] === 'stands' && stateOf(changes) === 'stands',
  );
  if (isBookedAsDone) return false;
  if (isBookedAsFailed(operation, history)) return true;
  if (hasVanished(operation, spec, history)) return false;
  const tablesOfBooks = wordsOfQuery(spec.books.map((book) => routeOf(book, 'list')?.sql).join(' '));
  return callsIn(history.events).some(
    (call) => timeOf(call) > timeOf(error) && touchesOneOf(tablesOfBooks, call) && hasWritten(call, history.events),
  );
}

/** The places at which a job that was given up may be kept. */
export function storesOf({ installed, allow = [] }: Spec): readonly string[] {
  const servers = [...installed.map(({ name }) => name), ...allow.map((port) => `the server at ${port}`)];
  return servers.length > 0 ? servers : ['the data folder'];
}

/** A backoff is taken to grow by no more than this factor from one try to the next. */
const MOST_GROWTH = 5;

/** Whether the pauses between these tries have grown so far that the next try may come after the horizon. */
export function mayRetryAfterHorizon(tries: readonly CallEvent[], spec: Spec, { isInRealTime }: History): boolean {
  const pausesMs = tries.slice(1).map(({ clockMs = 0 }, index) => clockMs - (tries[index]?.clockMs ?? 0));
  const horizonMs = isInRealTime === true ? spec.limits.repairMs : horizonOf(spec);
  return MOST_GROWTH * Math.max(0, ...pausesMs) > horizonMs;
}
