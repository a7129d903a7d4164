/**
 * Decides what a response promises if its work is left for later. A `pending` response or a 202 promises that the job is not lost, so `outcomes.ts` demands its
 * effects as after a success (`isPromisedJob`). There are two *excuses* for a missing effect (`excuseForUndoneJob`): the provider has declined the job, or the
 * program has given up after errors. A job that is given up must leave a record, such as a row in the state "failed" (`vanished-jobs.ts`). A call's `sort` is
 * `call` or `read` if it goes to another service of the system.
 *
 * `isCallByProgram` holds for the calls that the program makes, and `isToStoreOrOwnService` for those of them that go to a store, a broker or another service.
 * A call's `place` is equal for all its tries. A fault that `lasts` is an outage, which hits the retries too. `isDelay` finds the fault `time-passes`.
 */

import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import { hasWorker, isRead, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn, isFault, isUnclear } from '../../../conformance/harness/events/events.ts';
import { faultNamed } from '../../../conformance/harness/search/faults.ts';
import { isCallByProgram, isToStoreOrOwnService } from '../history/calls.ts';
import {
  type ClientOperation,
  inOrderOfBeginning,
  type RunHistory,
  requestsOf,
  wasRefused,
} from '../history/history.ts';
import { endOf, isDelay, timeOf } from '../history/time.ts';
import { hasPaymentPage, hasProviderDeclined, isDeclined } from './declines.ts';
import { isBookedAsFailed, isFailureRecorded, mayRetryAfterHorizon } from './job-traces.ts';
import { jobLeftNoRecord } from './vanished-jobs.ts';

const ACCEPTED = 202;

export const isPromisedJob = (operation: ClientOperation, spec: Spec, history: RunHistory): boolean =>
  demandOnPendingOperation(operation, spec, history) === 'its effects';

/**
 * Returns what the checker can demand of an operation that is still `pending`. A kill, or a fault at a statement, is no reason to lose a job. The result `'a
 * trace that cannot be read'` means that the job may have been given up, with a record that the harness cannot see.
 */
export function demandOnPendingOperation(
  operation: ClientOperation,
  spec: Spec,
  history: RunHistory,
): 'its effects' | 'a trace that cannot be read' | 'nothing' {
  if (operation.isPending !== true || operation.hasLateWebhooks) return 'nothing';
  if (history.operations.some((other) => mayCompete(other, operation, spec))) return 'nothing';
  if (hasWorker(spec) && onlyWorkerCanHaveFailed(operation, spec, history)) return 'its effects';
  if (mayHaveEndedRightly(operation, spec, history)) return 'nothing';

  const errors = callsIn(history.events).filter(isErrorSeenByProgram);
  const triesOfLast = errors.filter(({ place }) => place === errors.at(-1)?.place);
  const mayHaveGivenUp = history.hasClockJumped || errors.length > 0;
  /** Without a fault, a program has no reason to give a job up. */
  const mayBeKept = !history.isFaultless && !jobLeftNoRecord(operation, spec, history);
  const mayBeDoneLater = mayBeKept || mayRetryAfterHorizon(triesOfLast, spec, history);
  return mayHaveGivenUp && mayBeDoneLater ? 'a trace that cannot be read' : 'its effects';
}

const isFailedCallOfService = ({ sort, outcome }: CallEvent): boolean => sort === 'call' && outcome !== 'ok';

/** Whether a call to a provider or to another service has failed, and its caller was alive to see that. */
function isErrorSeenByProgram(call: CallEvent): boolean {
  if (isToStoreOrOwnService(call)) return call.outcome !== 'ok' && (call.sort === 'call' || call.sort === 'read');
  return isCallByProgram(call) && call.fault !== null && !faultNamed(call.fault).kills && isUnclear(call);
}

/** Whether nothing but the worker can have stopped the job: no time has passed, no provider has failed the server, and no saga was aborted. */
function onlyWorkerCanHaveFailed(operation: ClientOperation, _spec: Spec, history: RunHistory): boolean {
  const calls = callsIn(history.events);
  const hasFaultOutsideJob = calls.some(
    (call) => call.fault !== null && !call.isOfWorker && !isToStoreOrOwnService(call),
  );
  const hasSignOfAbort = calls.some(isFailedCallOfService) || isBookedAsFailed(operation, history);
  const mayHaveAbortedSaga = history.events.some(isFault) && hasSignOfAbort;
  return !history.hasClockJumped && !hasFaultOutsideJob && !mayHaveAbortedSaga;
}

/** Whether the job was declined by a provider or by another service, waits for a customer, or is recorded in the books as failed. */
function mayHaveEndedRightly(operation: ClientOperation, spec: Spec, history: RunHistory): boolean {
  const isClientLate = history.hasClockJumped && !history.events.some(isDelay);
  const isRefusedByService = callsIn(history.events).some(
    ({ sort, outcome }) => sort === 'call' && outcome === 'refused',
  );
  return (
    isClientLate ||
    isRefusedByService ||
    hasProviderDeclined(operation.order, spec, history) ||
    hasPaymentPage(operation.order, history) ||
    isBookedAsFailed(operation, history)
  );
}

/** Whether the other operation may have cancelled the pending one, or have taken what it needs. */
function mayCompete(other: ClientOperation, pending: ClientOperation, spec: Spec): boolean {
  const action = spec.actions.find(({ name }) => name === pending.name);
  const isResource = action === undefined;
  /** Two customers may want the same thing, such as the last seat. The orders of a resource are independent. */
  if (other.order !== pending.order) return !isResource;
  if (wasRefused(other) || other === pending) return false;
  if (isResource) return other.verb === 'abort' || other.verb === 'undo';
  const isRepeatOrPrerequisite = [action, ...actionsBefore(action, spec)].some(({ name }) => name === other.name);
  return !isRepeatOrPrerequisite;
}

/** Returns why the job of a successful operation may have ended without its effect, or undefined if it must have the effect. */
export function excuseForUndoneJob(
  operation: ClientOperation,
  spec: Spec,
  history: RunHistory,
): 'declined' | 'given up' | undefined {
  const calls = providerWritesOfJob(operation, spec, history);
  const isOnlyAccepted = promisesOnlyJob(operation, spec, history);
  if (isOnlyAccepted && calls.some(isDeclined)) return 'declined';

  const finalError = finalErrorIn(calls);
  if (finalError === undefined) return undefined;
  const { call, tries, wasRetriedInOutage } = finalError;
  /** A program that has promised the effect itself may give up only in the run whose outage was made longer than usual. */
  if (!isOnlyAccepted) return wasRetriedInOutage && history.hasLongOutage ? 'given up' : undefined;
  /** After `pending`, a program that records the failure may also give up at once. */
  const mayGiveUp = wasRetriedInOutage || operation.wasPending === true;
  if (mayGiveUp && isFailureRecorded(call, operation, spec, history)) return 'given up';
  const mayBeKept = !jobLeftNoRecord(operation, spec, history) || mayRetryAfterHorizon(tries, spec, history);
  return wasRetriedInOutage && mayBeKept ? 'given up' : undefined;
}

interface FinalError {
  readonly call: CallEvent;
  readonly tries: readonly CallEvent[];
  readonly wasRetriedInOutage: boolean;
}

/** Returns the last call with a fault, if it left the program alive and without a clear response, and the program never tried it again. */
function finalErrorIn(calls: readonly CallEvent[]): FinalError | undefined {
  const call = calls.findLast(({ fault }) => fault !== null);
  if (call?.fault == null || !isUnclear(call)) return undefined;
  const { kills, lasts: isOutage = false } = faultNamed(call.fault);
  const tries = calls.filter(({ effect, verb }) => effect === call.effect && verb === call.verb);
  if (kills || tries.at(-1) !== call) return undefined;
  return { call, tries, wasRetriedInOutage: isOutage && tries.length > 1 };
}

const saysOnlyAccepted = (operation: ClientOperation, history: RunHistory): boolean =>
  operation.wasPending === true || requestsOf(operation, history).some(({ status }) => status === ACCEPTED);

const latestOperationIn = ({ operations }: RunHistory): ClientOperation | undefined =>
  inOrderOfBeginning(operations).at(-1);

/** Whether the server has said that the operation which began last only queues a job. */
export function latestOperationOnlyQueues(history: RunHistory): boolean {
  const latest = latestOperationIn(history);
  return latest !== undefined && saysOnlyAccepted(latest, history);
}

/**
 * Whether the response promises only a job, and not the effect itself. With a worker, a script or a command always does. A server says so by `pending`, or by
 * the status 202.
 */
export function promisesOnlyJob(operation: ClientOperation, spec: Spec, history: RunHistory): boolean {
  if (!hasWorker(spec)) return saysOnlyAccepted(operation, history);
  const isCommand = spec.actions.some(({ name, routes }) => name === operation.name && routes[0]?.run !== undefined);
  const isScript = operation.order === null;
  return isScript || isCommand || saysOnlyAccepted(operation, history);
}

/**
 * The calls of the operation's job: the writes to providers for its order that were made in the background, after its response.
 * If the response only accepts the job, the worker's calls count from the request on, since a fast worker may overtake the
 * response.
 */
function providerWritesOfJob(operation: ClientOperation, spec: Spec, history: RunHistory): readonly CallEvent[] {
  const requests = requestsOf(operation, history);
  const answered = requests.find(({ status = Infinity }) => status < 400);
  const respondedAt = answered === undefined ? (operation.ended ?? Infinity) : endOf(answered);
  const [firstRequest] = requests;
  const workerCountsFrom =
    firstRequest !== undefined && saysOnlyAccepted(operation, history) ? timeOf(firstRequest) : respondedAt;
  const isOwnWorker = !hasWorker(spec) && promisesOnlyJob(operation, spec, history);
  const isOfJob = (call: CallEvent) =>
    call.isOfWorker || isOwnWorker
      ? timeOf(call) > workerCountsFrom
      : call.phase === 'background' && timeOf(call) > respondedAt;
  return callsIn(history.events).filter((call) => {
    const isWrite = isCallByProgram(call) && call.verb !== null && !isRead(call.verb);
    const isOfOrder = operation.order === null || call.subject === operation.order;
    return isWrite && isOfOrder && isOfJob(call);
  });
}
