/** What a response promises if the work is left to a worker: the job is not lost, but it may be declined, or be given up. */
import { faultNamed, QUIRKS } from '../../../search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { isRead, routeOf, type Spec } from '../file/spec.ts';
import { stateOf } from '../history/counts.ts';
import { type CallEvent, callsIn, isUnclear, PROGRAM, requestsFor } from '../history/events.ts';
import { type History, type Operation, snapshotAt, wasRefused } from '../history/history.ts';
import { hasWritten } from '../history/statements.ts';
import { endOf, timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';

const ACCEPTED = 202;

/**
 * Beside a worker, a `pending` response promises that its job gets done. That holds unless something other than a fault of the
 * worker or of a statement may have decided the matter: another request, time, or a provider's response to the server.
 */
export function isPromisedJob(operation: Operation, spec: Spec, history: History): boolean {
  if (spec.worker === undefined || operation.isPending !== true || operation.hasLateWebhooks) return false;
  const action = spec.actions.find(({ name }) => name === operation.name);
  const earlier = action === undefined ? [] : actionsBefore(action, spec).map(({ name }) => name);
  const mayCompete = (other: Operation) => {
    if (other.order !== operation.order) return action !== undefined;
    if (wasRefused(other) || other === operation) return false;
    return action === undefined
      ? other.verb === 'abort' || other.verb === 'undo'
      : ![action.name, ...earlier].includes(other.name);
  };
  const mayHaveDecided = ({ fault, worker, isStatement }: CallEvent) =>
    fault !== null && worker === undefined && !isStatement;
  return (
    !history.hasClockJumped && !history.operations.some(mayCompete) && !callsIn(history.events).some(mayHaveDecided)
  );
}

/** Why the job of a successful operation may have ended without its effect; undefined if it must have it. */
export function excuseFor(operation: Operation, spec: Spec, history: History): 'declined' | 'given up' | undefined {
  const calls = providerWritesAfter(operation, history);
  const isOnlyAccepted = spec.worker !== undefined && promisesOnlyJob(operation, spec, history);
  const isDeclined = ({ fault }: CallEvent) => fault === 'refused' || QUIRKS.some((quirk) => quirk === fault);
  if (isOnlyAccepted && calls.some(isDeclined)) return 'declined';

  const lastError = calls.findLast(({ fault }) => fault !== null);
  if (lastError?.fault == null || !isUnclear(lastError) || faultNamed(lastError.fault).kills) return undefined;
  const tries = calls.filter(({ effect, verb }) => effect === lastError.effect && verb === lastError.verb);
  if (tries.at(-1) !== lastError) return undefined;
  const hasRetriedInVain = faultNamed(lastError.fault).lasts === true && tries.length > 1;
  if (hasRetriedInVain && (isOnlyAccepted || history.hasLongOutage)) return 'given up';
  const isOutcomeOpen = operation.wasPending === true && spec.worker !== undefined;
  return isOutcomeOpen && isFailureRecorded(lastError, operation, spec, history) ? 'given up' : undefined;
}

const requestsOf = ({ order, name, verb }: Operation, { events }: History): readonly CallEvent[] =>
  requestsFor(order, events).filter((request) => request.effect === name && request.verb === verb);

const saysOnlyAccepted = (operation: Operation, history: History): boolean =>
  operation.wasPending === true || requestsOf(operation, history).some(({ status }) => status === ACCEPTED);

/** A script or a command can only say that it has queued the job. A server says so by `pending`, or by the status 202. */
function promisesOnlyJob(operation: Operation, { actions }: Spec, history: History): boolean {
  const isCommand = actions.some(({ name, routes }) => name === operation.name && routes[0]?.run !== undefined);
  return operation.order === null || isCommand || saysOnlyAccepted(operation, history);
}

/**
 * The writes to providers for its order of which the response could not tell: those that came after it. A response that only
 * accepts the job tells of no call of the worker, also if it is so slow that the worker is first.
 */
function providerWritesAfter(operation: Operation, history: History): readonly CallEvent[] {
  const requests = requestsOf(operation, history);
  const response = requests.find(({ status = Infinity }) => status < 400);
  const respondedAt = response === undefined ? (operation.ended ?? Infinity) : endOf(response);
  const [first] = requests;
  const acceptedFrom = first !== undefined && saysOnlyAccepted(operation, history) ? timeOf(first) : respondedAt;
  return callsIn(history.events).filter((call) => {
    const isWrite = call.from === PROGRAM && call.verb !== null && !isRead(call.verb);
    const isOfOrder = operation.order === null || call.subject === operation.order;
    const isOutsideRequest = call.worker !== undefined || call.phase === 'background';
    return (
      isWrite &&
      isOfOrder &&
      isOutsideRequest &&
      timeOf(call) > (call.worker === undefined ? respondedAt : acceptedFrom)
    );
  });
}

/** A pending request may end as failed if the books say so: by a state under `gone`, or by a write to their table after the error. */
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
