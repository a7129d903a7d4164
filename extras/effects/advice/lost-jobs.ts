/**
 * Explains for `explanation.ts` why the work of a queued job is not done, or is done only in part. A `Delivery` is one attempt of the worker at a job: the
 * statement by which it has `taken` the job, its `calls`, and the statement by which it has `acknowledged` the job. Three patterns look at the last delivery,
 * and each returns undefined unless it fits.
 *
 * `isJobCall` holds for a call that the worker makes only when it has a job. An operation's `claims` are the states that its success promises. A note with
 * `isInjection` tells of a fault that belongs to no call.
 */

import { hasWorker } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, changesIn, isUnclear } from '../../../conformance/harness/events/events.ts';
import { DELIVERY_FAULT_NAMES, type FaultName, faultNamed } from '../../../conformance/harness/search/faults.ts';
import { HOW_TO_DECLARE_FAILED_JOBS } from '../check/job-traces.ts';
import { promisesOnlyJob } from '../check/queued-jobs.ts';
import { type ClientOperation, hasFaultIn, type RunHistory, requestsOf } from '../history/history.ts';
import { type Delivery, isJobCall, isWorkerCrash, isWorkerRestart } from '../history/jobs.ts';
import { doneAt, sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, faultText } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

/** These are the rules that a job can violate by not being done. */
const CAN_BE_LOST = [
  'SAGA-SUCCESS',
  'SAGA-LEAK',
  'EFFECT-ACK',
  'EFFECT-BOOKS',
  'EFFECT-ALL-OR-NONE',
  'EFFECT-INVARIANT',
];

export function whyJobIsUndone(failure: FailureContext, deliveries: readonly Delivery[]): Explanation | undefined {
  const { spec, finding, calls, events } = failure;
  if (!hasWorker(spec) || !CAN_BE_LOST.includes(finding.rule)) return undefined;
  const last = deliveries.toSorted((a, b) => beginningOf(a) - beginningOf(b)).at(-1);
  if (last !== undefined)
    return takenBeforeCommit(failure, last) ?? lostAtKill(failure, last) ?? droppedAfterError(failure, last);
  const hasFault = events.some((event) =>
    event.type === 'call' ? event.fault !== null : event.type === 'note' && event.isInjection,
  );
  const couldBeSeen = finding.isAtProvider === true && !calls.some(({ verb }) => verb !== null);
  return failure.isMissingEffect && couldBeSeen && !hasFault ? advise('job/never-begun', {}) : undefined;
}

/** Whether the missing effect took place at its provider, and was undone. Its job was then done. */
function wasUndone({ events, finding }: FailureContext): boolean {
  const states = events
    .flatMap(changesIn)
    .filter(({ effect, subject }) => effect === finding.effect && subject === finding.subject)
    .map(({ to }) => to);
  return states.includes('stands') && states.at(-1) === 'gone';
}

/** Whether the only faults are webhooks that came at another time, or twice. No call has failed then and no process was killed, so no job was cut off. */
function hasOnlyMovedWebhooks({ events }: FailureContext): boolean {
  const movesWebhook = (fault: FaultName | null): boolean =>
    DELIVERY_FAULT_NAMES.some((each) => each === fault && !('kills' in faultNamed(each)));
  const otherEvents = events.filter((event) => event.type !== 'call' || !movesWebhook(event.fault));
  return hasFaultIn(events) && !hasFaultIn(otherEvents);
}

/** If the missing effect is that of an accepted job, the fix also says how a program may give a job up. */
export function withAdviceOnFailedJobs(
  explanation: Explanation,
  failure: FailureContext,
  history: RunHistory,
): Explanation {
  const { spec, finding, calls } = failure;
  const isAcceptedJob = (operation: ClientOperation) =>
    (operation.order ?? undefined) === finding.subject &&
    Object.hasOwn(operation.claims, finding.effect ?? '') &&
    promisesOnlyJob(operation, spec, history) &&
    !requestsOf(operation, history).some(({ outcome }) => outcome === 'ok' && operation.wasPending === true);
  const isMissing = finding.rule === 'SAGA-SUCCESS' || finding.rule === 'EFFECT-ACK';
  if (!isMissing || history.isFaultless || !history.operations.some(isAcceptedJob)) return explanation;
  if (wasUndone(failure) || hasOnlyMovedWebhooks(failure)) return explanation;

  const failed = calls.findLast(({ fault }) => fault !== null);
  /** The reasons `missing/…` are about a response that has claimed the effect itself. */
  const hasOwnFix = explanation.fix !== '' && !explanation.reason.code.startsWith('missing/');
  const seen =
    failed === undefined || explanation.fix === ''
      ? explanation.cause
      : `the job was accepted. At its last ${failed.label}, ${faultText(failed)}. The job was never done, and no book shows it as failed`;
  const advice = hasOwnFix ? explanation : { ...explanation, ...advise('job/vanished', { seen }) };
  return { ...advice, fix: `${advice.fix}. ${HOW_TO_DECLARE_FAILED_JOBS}` };
}

function beginningOf({ taken, calls }: Delivery): number {
  const first = taken ?? calls[0];
  return first === undefined ? 0 : sentAt(first);
}

const tookText = ({ taken }: Delivery, failure: FailureContext): string =>
  `the worker took the job${taken === undefined ? '' : ` by ${failure.quote(taken)}`}`;

/** Pattern: the worker has read for its job while a write of the request was paused, and has done nothing since. */
function takenBeforeCommit(failure: FailureContext, delivery: Delivery): Explanation | undefined {
  /** What follows the acknowledgement is upkeep of the queue. */
  const end = delivery.acknowledged === undefined ? -1 : delivery.calls.indexOf(delivery.acknowledged);
  const work = end < 0 ? delivery.calls : delivery.calls.slice(0, end + 1);
  const lastJobCall = work.at(-1);
  if (lastJobCall === undefined || failure.calls.some(({ fault }) => fault !== null)) return undefined;
  const isHeldWrite = (call: CallEvent) =>
    !call.isOfWorker &&
    call.isStatement === true &&
    call.access?.kind !== 'read' &&
    sentAt(call) < doneAt(lastJobCall) &&
    doneAt(lastJobCall) < timeOf(call);
  const held = failure.calls.find(isHeldWrite);
  const read = work.findLast(({ access }) => access?.kind === 'read');
  if (held === undefined || read === undefined) return undefined;
  const producer = failure.name(failure.originOf(held));
  const seen = `${tookText(delivery, failure)} and ${failure.describe(read)} before ${producer} ran ${failure.quote(held)}; the job did not come again`;
  return { ...advise('job/before-commit', { seen }), culprits: [read] };
}

/** Pattern: the worker has died with the job, and has not worked on it since its restart. */
function lostAtKill(failure: FailureContext, delivery: Delivery): Explanation | undefined {
  const { taken, acknowledged, calls } = delivery;
  const crash = failure.events.findLast(isWorkerCrash);
  if (crash === undefined) return undefined;
  const restart = failure.events.find((event) => isWorkerRestart(event) && timeOf(event) > timeOf(crash));
  const isAfterRestart = (call: CallEvent) => restart !== undefined && timeOf(call) > timeOf(restart);
  /** What the worker sent just before its end may have been read after it. */
  const lastCall = [taken ?? [], calls].flat().findLast((call) => timeOf(call) <= timeOf(crash));
  if (lastCall === undefined || calls.some(isAfterRestart)) return undefined;
  const died = `it ${lastCall.fault !== null && faultNamed(lastCall.fault).kills ? 'was killed' : 'ended'} at ${failure.quote(lastCall)}`;
  const notAgain = 'and the job was not delivered again';
  if (acknowledged === undefined) {
    const seen = `${tookText(delivery, failure)}; ${died}, ${notAgain}`;
    return { ...advise('job/not-redelivered', { seen }), culprits: [lastCall] };
  }
  const removed =
    acknowledged === taken ? ', which removes it from the queue' : `, and removed it by ${failure.quote(acknowledged)}`;
  const seen = `${tookText(delivery, failure)}${removed}, before its work was done; ${died}, ${notAgain}`;
  return { ...advise('job/removed-early', { seen }), culprits: [acknowledged] };
}

/** Pattern: the worker's one try of a call has failed, and it has never made that call again. */
function droppedAfterError(failure: FailureContext, delivery: Delivery): Explanation | undefined {
  const { acknowledged, calls } = delivery;
  const failed = calls.findLast((call) => call.fault !== null && isUnclear(call));
  if (failed === undefined || !failure.isMissingEffect || failure.changedAnything(failed)) return undefined;
  const tries = failure.calls.filter((call) => isJobCall(call) && call.label === failed.label);
  const hasBookedIt = failure.affectingWrites.some((write) => timeOf(write) > timeOf(failed));
  if (tries.length > 1 || hasBookedIt) return undefined;
  const acknowledgement = acknowledged === undefined ? '' : `, acknowledged it by ${failure.quote(acknowledged)},`;
  const seen = `${tookText(delivery, failure)}, ${failure.describe(failed)}${acknowledgement} and did not try again`;
  return { ...advise('job/dropped', { seen }), culprits: [acknowledged ?? failed] };
}

/** Says for the trace what each statement does that takes or acknowledges a job. */
export function jobStepsOf(deliveries: readonly Delivery[]): ReadonlyMap<CallEvent, string> {
  const steps = new Map<CallEvent, string>();
  for (const { taken, acknowledged } of deliveries) {
    if (acknowledged !== undefined) steps.set(acknowledged, 'acknowledges the job');
    if (taken !== undefined)
      steps.set(taken, taken === acknowledged ? 'takes the job, and removes it' : 'takes the job');
  }
  return steps;
}
