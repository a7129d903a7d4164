/**
 * What a response promises if the work is left to a worker. A `pending` response or a 202 promises that the job is not lost, so the
 * checker demands its effects as after a success (`isPromisedJob`). There are two *excuses* for a missing effect (`excuseFor`):
 * the provider has declined the job, or the worker has given up after errors.
 */
import { faultNamed, QUIRKS } from '../../harness/search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { hasWorker, isRead, routeOf, type Spec } from '../file/spec.ts';
import { stateOf } from '../history/counts.ts';
import { type CallEvent, callsIn, isFault, isInternal, isOwnCall, isUnclear, requestsFor } from '../history/events.ts';
import { type History, inOrderOfBeginning, type Operation, snapshotAt, wasRefused } from '../history/history.ts';
import { hasWritten } from '../history/statements.ts';
import { endOf, timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';

const ACCEPTED = 202;

/**
 * Whether an operation that is still `pending` must get its effects. Faults at the worker or at a statement are no reason to
 * lose its job. But something else may rightly have stopped it: another request, the passing of time, or a provider's response
 * to the server.
 */
export function isPromisedJob(operation: Operation, spec: Spec, history: History): boolean {
  if (!hasWorker(spec) || operation.isPending !== true || operation.hasLateWebhooks) return false;
  const hasCompetitor = history.operations.some((other) => mayCompete(other, operation, spec));
  const hasFaultOutsideJob = callsIn(history.events).some(
    (call) => call.fault !== null && !call.isOfWorker && !isInternal(call),
  );
  const mayHaveAborted = spec.isSystem && mayHaveAbortedSaga(operation, history);
  return !history.hasClockJumped && !hasCompetitor && !hasFaultOutsideJob && !mayHaveAborted;
}

/** A saga may end in either way after a fault, if one of its calls to another service has failed, or if its books say so. */
function mayHaveAbortedSaga({ order }: Operation, history: History): boolean {
  const hasFailedCall = callsIn(history.events).some(({ sort, outcome }) => sort === 'call' && outcome !== 'ok');
  const records = snapshotAt('end', history)?.records.filter((record) => record.order === order) ?? [];
  const isBookedAsFailed = records.some(({ revertedItems = 0 }) => revertedItems > 0);
  return history.events.some(isFault) && (hasFailedCall || isBookedAsFailed);
}

/** Whether the other operation may have cancelled the pending one, or have taken what it needs. */
function mayCompete(other: Operation, pending: Operation, spec: Spec): boolean {
  const action = spec.actions.find(({ name }) => name === pending.name);
  const isResource = action === undefined;
  /** Two customers may want the same thing, such as the last seat. The orders of a resource are independent. */
  if (other.order !== pending.order) return !isResource;
  if (wasRefused(other) || other === pending) return false;
  if (isResource) return other.verb === 'abort' || other.verb === 'undo';
  const isRepeatOrPrerequisite = [action, ...actionsBefore(action, spec)].some(({ name }) => name === other.name);
  return !isRepeatOrPrerequisite;
}

/** Why the job of a successful operation may have ended without its effect; undefined if it must have it. */
export function excuseFor(operation: Operation, spec: Spec, history: History): 'declined' | 'given up' | undefined {
  const calls = providerWritesOfJob(operation, history);
  const isOnlyAccepted = hasWorker(spec) && promisesOnlyJob(operation, spec, history);
  /** `QUIRKS` are the faults that only some providers have. They count as the provider's decision too. */
  const isDeclined = ({ fault }: CallEvent) => fault === 'refused' || QUIRKS.some((quirk) => quirk === fault);
  if (isOnlyAccepted && calls.some(isDeclined)) return 'declined';

  const finalError = finalErrorIn(calls);
  if (finalError === undefined) return undefined;
  /** Any program may give up in the long outage. In the usual one, it may only if it has promised no more than to queue the job. */
  if (finalError.wasRetriedInOutage && (isOnlyAccepted || history.hasLongOutage)) return 'given up';
  /** After `pending`, the worker may also give up at once, provided that it records the failure. */
  const isOutcomeOpen = operation.wasPending === true && hasWorker(spec);
  return isOutcomeOpen && isFailureRecorded(finalError.call, operation, spec, history) ? 'given up' : undefined;
}

/** The last call with a fault, if it left the program alive and without a clear response, and the program never tried it again. */
function finalErrorIn(calls: readonly CallEvent[]): { call: CallEvent; wasRetriedInOutage: boolean } | undefined {
  const call = calls.findLast(({ fault }) => fault !== null);
  if (call?.fault == null || !isUnclear(call)) return undefined;
  const { kills, lasts: isOutage = false } = faultNamed(call.fault);
  const tries = calls.filter(({ effect, verb }) => effect === call.effect && verb === call.verb);
  if (kills || tries.at(-1) !== call) return undefined;
  return { call, wasRetriedInOutage: isOutage && tries.length > 1 };
}

const requestsOf = ({ order, name, verb }: Operation, { events }: History): readonly CallEvent[] =>
  requestsFor(order, events).filter((request) => request.effect === name && request.verb === verb);

const saysOnlyAccepted = (operation: Operation, history: History): boolean =>
  operation.wasPending === true || requestsOf(operation, history).some(({ status }) => status === ACCEPTED);

const latestOperationIn = ({ operations }: History): Operation | undefined => inOrderOfBeginning(operations).at(-1);

/** Whether the server has said that the operation which began last only queues a job. */
export function isQueued(history: History): boolean {
  const latest = latestOperationIn(history);
  return latest !== undefined && saysOnlyAccepted(latest, history);
}

/** A script or a command can only say that it has queued the job. A server says so by `pending`, or by the status 202. */
function promisesOnlyJob(operation: Operation, { actions }: Spec, history: History): boolean {
  const isCommand = actions.some(({ name, routes }) => name === operation.name && routes[0]?.run !== undefined);
  const isScript = operation.order === null;
  return isScript || isCommand || saysOnlyAccepted(operation, history);
}

/**
 * The calls of the operation's job: the writes to providers for its order that were made in the background, after its response.
 * If the response only accepts the job, the worker's calls count from the request on, since a fast worker may overtake the
 * response.
 */
function providerWritesOfJob(operation: Operation, history: History): readonly CallEvent[] {
  const requests = requestsOf(operation, history);
  const answered = requests.find(({ status = Infinity }) => status < 400);
  const respondedAt = answered === undefined ? (operation.ended ?? Infinity) : endOf(answered);
  const [firstRequest] = requests;
  const workerCountsFrom =
    firstRequest !== undefined && saysOnlyAccepted(operation, history) ? timeOf(firstRequest) : respondedAt;
  const isOfJob = (call: CallEvent) =>
    !call.isOfWorker ? call.phase === 'background' && timeOf(call) > respondedAt : timeOf(call) > workerCountsFrom;
  return callsIn(history.events).filter((call) => {
    const isWrite = isOwnCall(call) && call.verb !== null && !isRead(call.verb);
    const isOfOrder = operation.order === null || call.subject === operation.order;
    return isWrite && isOfOrder && isOfJob(call);
  });
}

/**
 * Whether the books tell of the failure: they do not say "done", and they have a state under `gone`, or their table was written
 * after the error.
 */
function isFailureRecorded(error: CallEvent, { order, claims }: Operation, spec: Spec, history: History): boolean {
  const records = snapshotAt('end', history)?.records.filter((record) => record.order === order) ?? [];
  const isBookedAsDone = records.some(
    ({ effect, changes }) => claims[effect] === 'stands' && stateOf(changes) === 'stands',
  );
  if (isBookedAsDone) return false;
  if (records.some(({ revertedItems = 0 }) => revertedItems > 0)) return true;
  const tablesOfBooks = wordsOfQuery(spec.books.map((book) => routeOf(book, 'list')?.sql).join(' '));
  return callsIn(history.events).some(
    (call) => timeOf(call) > timeOf(error) && touchesOneOf(tablesOfBooks, call) && hasWritten(call, history.events),
  );
}
