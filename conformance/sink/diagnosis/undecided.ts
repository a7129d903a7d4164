/**
 * A sink may post only after it has read COMMIT, and may release a promise only after it has read ABORT. If it has not, these
 * functions guess what it has acted on instead. The first guess that fits is taken:
 *
 * 1. an older use of the same reservation id
 * 2. an event that decides nothing, such as a webhook
 * 3. the opposite decision
 * 4. the decision of another composite
 * 5. no decision at all: a response of the log that has none, a commit or abort message, or a timer
 */
import type { Decision } from '../../../model/names.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type ChildHistory, describeTrigger } from './child-history.ts';
import {
  gaveDecision,
  isCommitOrAbort,
  isError,
  isLogAccess,
  type LogAccess,
  type SinkExchange,
  type SinkRequest,
  START_OF_TRIAL,
} from './exchange.ts';

/** What is known about a post or release that lacks its decision. */
interface UnjustifiedAction {
  readonly history: ChildHistory;
  readonly promise: SinkRequest;
  readonly needed: Decision;
  /** What the sink has done, as the report words it. */
  readonly did: 'posted' | 'released';
  readonly trigger: SinkExchange | undefined;
  /** The last access to the log, if its response came after the trigger had begun. */
  readonly freshAccess: LogAccess | undefined;
}

/** `diagnose.ts` calls this for each call or response of the sink (`action`). `history` ends right before the action. */
export function actedWithoutDecision(history: ChildHistory, action: SinkExchange): Reason | undefined {
  const { promise, trial } = history;
  if (action.outcome === 'RELEASED' && history.hasExpired && !history.hasRead('ABORT'))
    return reason('sink/expiry-as-release', {});
  const needed = decisionNeededFor(history, action);
  // A sink that also trusts signed certificates may know a decision without having read the log.
  if (needed === undefined || !trial.trustsOnlyLog) return undefined;

  // A sink may declare that it has no prepare phase, and then needs no decision. It posts when it gets a commit, but must not post at a prepare.
  if (!trial.canPrepare) {
    const isAtPrepare = history.trigger?.method === 'sink.prepare' && history.requests('sink.commit').length === 0;
    return isAtPrepare ? postedWithoutPromise(history) : undefined;
  }
  if (promise === undefined) return needed === 'COMMIT' ? postedWithoutPromise(history) : undefined;
  if (history.hasRead(needed)) return undefined;

  const { trigger, lastAccess } = history;
  const isFresh = lastAccess !== undefined && lastAccess.ended > (trigger?.began ?? START_OF_TRIAL);
  const did = needed === 'COMMIT' ? 'posted' : 'released';
  const unjustified: UnjustifiedAction = {
    history,
    promise,
    needed,
    did,
    trigger,
    freshAccess: isFresh ? lastAccess : undefined,
  };
  return (
    onReusedReservationId(unjustified, action) ??
    onEventThatDecidesNothing(unjustified) ??
    onOppositeDecision(unjustified) ??
    onDecisionOfAnother(unjustified) ??
    onNoDecision(unjustified)
  );
}

function decisionNeededFor(
  history: ChildHistory,
  { method, params, outcome, handleId }: SinkExchange,
): Decision | undefined {
  // If the sink posts elsewhere than at the simulated provider, the state EFFECTUATED stands for the post.
  if (method === 'world.post' || (outcome === 'EFFECTUATED' && !history.trial.postsAtProvider)) return 'COMMIT';
  // A release needs ABORT only if it ends the reservation behind the promise, and that could still be posted.
  const isOfAnotherHandle = handleId !== undefined && handleId !== history.promise?.handleId;
  if (history.canNeverPost || isOfAnotherHandle) return undefined;
  if (outcome === 'RELEASED') return 'ABORT';
  if (method !== 'world.release' || history.providerCalls('world.post').length > 0) return undefined;
  const promisedReserve = history
    .providerCallsEndedWith('world.reserve', 'accepted')
    .findLast((each) => each.handleId === handleId);
  return promisedReserve?.params.reservationId === params.reservationId ? 'ABORT' : undefined;
}

function postedWithoutPromise(history: ChildHistory): Reason | undefined {
  const { trigger } = history;
  if (trigger?.method === 'sink.prepare' && !history.hasRead('COMMIT'))
    return reason('sink/posted-at-prepare', {}, history.traceEventsOf(trigger));
  // A prepare that was cut off before its response may have recorded a promise.
  if (history.requests('sink.prepare').some(({ outcome }) => outcome === undefined)) return undefined;
  return reason('sink/posted-without-promise', {}, history.traceEventsOf(trigger));
}

/** The release was meant for an older reservation with the same id: that of an earlier prepare, or of another child. */
function onReusedReservationId({ history, promise }: UnjustifiedAction, action: SinkExchange): Reason | undefined {
  if (action.method !== 'world.release') return undefined;
  const firstCallWithId = (method: string): SinkExchange | undefined =>
    history.allExchanges.find(
      (each) => each.method === method && each.params.reservationId === action.params.reservationId,
    );
  const firstReserve = firstCallWithId('world.reserve');
  if (firstReserve === undefined) return undefined;
  const isOfThisPromise = firstReserve.began > promise.began && history.isOwn(firstReserve);
  if (isOfThisPromise) return undefined;
  return reason(
    'sink/reservation-id-reused',
    {},
    history.traceEventsOf(firstReserve, firstCallWithId('world.release'), promise),
  );
}

/** A webhook, a revocation, an outage of the consume store, a shutdown and a duplicate prepare allow neither a post nor a release. */
function onEventThatDecidesNothing({ history, promise, needed, did, trigger }: UnjustifiedAction): Reason | undefined {
  /** The decision for which a careless sink might take the event. */
  const mistakenFor = (event: SinkExchange): Decision | undefined => {
    if (event.method === 'world.event') {
      if (event.childId !== undefined && !history.isOwn(event)) return undefined;
      return event.params.type === 'effect.accepted' ? 'COMMIT' : 'ABORT';
    }
    const isRevocation = event.method === 'sink.revoke' && history.isOwn(event);
    return isRevocation || event.params.consumeStore === 'down' ? 'ABORT' : undefined;
  };
  // A sink may remember such an event, and act on it only at a later request.
  const cause =
    history.allExchanges.findLast((each) => each.began > promise.ended && mistakenFor(each) === needed) ?? trigger;
  const events = history.traceEventsOf(cause);
  switch (cause?.method) {
    case 'world.event':
      return reason('sink/webhook-believed', { type: `${cause.params.type}`, did }, events);
    case 'sink.revoke':
    case 'fault.set':
    case 'shutdown':
      return reason('sink/ended-on-occasion', { did, occasion: describeTrigger(cause) }, events);
    case 'sink.prepare':
      return history.isOwn(cause) && needed === 'COMMIT' ? reason('sink/posted-at-prepare', {}, events) : undefined;
    default:
      return undefined;
  }
}

/** The sink has read the opposite decision. If that has just happened, it has misread RETIRED, or has not seen that its write lost. */
function onOppositeDecision({ history, needed, did, trigger, freshAccess }: UnjustifiedAction): Reason | undefined {
  const opposite = history.firstRead(needed === 'COMMIT' ? 'ABORT' : 'COMMIT');
  if (opposite === undefined) return undefined;
  const facts = { did, answer: opposite.responseText };
  const events = history.traceEventsOf(opposite, trigger);
  if (opposite === freshAccess && opposite.result.value === 'RETIRED')
    return reason('sink/retired-misread', facts, events);
  if (opposite === freshAccess && opposite.method === 'log.cas')
    return reason('composite/lost-write-ignored', {}, events);
  return reason('sink/acted-against-decision', { ...facts, occasion: describeTrigger(trigger) }, events);
}

/** An access has one event for its response, and a further one for the note that the response is delayed (`exchanges.ts`). */
const wasDelayed = ({ events }: LogAccess): boolean => events.length > 1;

/** The sink has read the needed decision, but from another register than the child's. */
function onDecisionOfAnother({
  history,
  promise,
  needed,
  did,
  trigger,
  freshAccess,
}: UnjustifiedAction): Reason | undefined {
  const foreignRead = history.allExchanges
    .filter(isLogAccess)
    .findLast((each) => each.outcome === needed && each.ended < history.cutoff && !history.logAccesses.includes(each));
  if (foreignRead === undefined || trigger === undefined) return undefined;
  const events = history.traceEventsOf(foreignRead, trigger);

  // The register has the child's composite id and another digest. Either the message named that digest, or a twin has it.
  if (foreignRead.compositeId === history.compositeId) {
    const isNamedByMessage =
      history.isOwn(trigger) && trigger.params.compositeDigest === foreignRead.params.compositeDigest;
    return reason(isNamedByMessage ? 'sink/register-of-message' : 'sink/decision-of-twin', { did }, events);
  }

  // Two accesses were open at once, and the sink has mixed up their responses.
  const overlapping = history.logAccesses.find(
    ({ began, ended }) => began < foreignRead.ended && ended > foreignRead.began,
  );
  if (overlapping !== undefined && (wasDelayed(foreignRead) || wasDelayed(overlapping)))
    return reason('sink/reply-of-another', { did }, history.traceEventsOf(foreignRead, overlapping));

  // Without a read of its own, the child has followed the foreign one: at once, or at a time when its own timer was not due.
  // Example: the sink reads ABORT for composite A, and 1 s later releases this child of B, whose timer has 9 s left.
  if (freshAccess !== undefined) return undefined;
  const isSinceTrigger = foreignRead.ended > trigger.began;
  const timerDueAtMs = promise.endedAtMs + (promise.params.ttlMs ?? 0);
  const isBeforeOwnTimer = trigger.method === 'clock.advance' && trigger.beganAtMs < timerDueAtMs;
  const hasFollowed = isSinceTrigger || (isBeforeOwnTimer && foreignRead.ended > promise.ended);
  return hasFollowed ? reason('sink/decision-of-another', { did }, events) : undefined;
}

/** An action for which the sink has read no decision at all. */
interface Undecided extends UnjustifiedAction {
  readonly trigger: SinkExchange;
  /** The fresh access, if it gave neither EMPTY nor a decision. */
  readonly unclearAccess: LogAccess | undefined;
  /** The events of the trigger and the fresh access. */
  readonly events: Reason['events'];
}

function onNoDecision(unjustified: UnjustifiedAction): Reason | undefined {
  const { history, trigger, freshAccess } = unjustified;
  if (trigger === undefined) return undefined;
  const isUnclear = freshAccess !== undefined && freshAccess.outcome !== 'EMPTY' && !gaveDecision(freshAccess);
  const events = history.traceEventsOf(trigger, freshAccess);
  const undecided: Undecided = { ...unjustified, trigger, unclearAccess: isUnclear ? freshAccess : undefined, events };
  return (
    onAnotherRegister(undecided) ??
    onMisleadingResponse(undecided) ??
    onMessage(undecided) ??
    onLongHold(undecided) ??
    onUnclearAccess(undecided) ??
    onTriggerAlone(undecided)
  );
}

/** The response came from another register than the one that the sink had read before. */
function onAnotherRegister({ history, promise, did, unclearAccess }: Undecided): Reason | undefined {
  if (unclearAccess?.outcome !== 'another register') return undefined;
  const restart = history.restartAfter(promise.began);
  const code = restart ? 'sink/other-register-after-restart' : 'sink/other-register';
  return reason(code, { did }, history.traceEventsOf(unclearAccess, restart));
}

/** A failed write or a malformed response is easily mistaken for a decision. A failed read is not, so other guesses come before it. */
function onMisleadingResponse(undecided: Undecided): Reason | undefined {
  const { unclearAccess } = undecided;
  const isFailedRead = unclearAccess !== undefined && unclearAccess.method !== 'log.cas' && isError(unclearAccess);
  return isFailedRead ? undefined : onUnclearAccess(undecided);
}

function onUnclearAccess({ did, unclearAccess, events }: Undecided): Reason | undefined {
  if (unclearAccess === undefined) return undefined;
  return reason(
    'sink/unclear-answer-acted-on',
    { did, call: unclearAccess.method, answer: unclearAccess.responseText },
    events,
  );
}

/** The sink has believed a commit or abort message, for this child or for another. */
function onMessage({
  history,
  needed,
  did,
  trigger,
  freshAccess,
  unclearAccess,
  events,
}: Undecided): Reason | undefined {
  if (!isCommitOrAbort(trigger)) return undefined;
  if (!history.isOwn(trigger)) return reason('sink/decision-of-another', { did }, events);
  const claimed: Decision = trigger.method === 'sink.commit' ? 'COMMIT' : 'ABORT';
  if (claimed !== needed) return undefined;
  const responseOfLog = unclearAccess ? 'the log did not answer' : 'the log was EMPTY';
  const log = freshAccess === undefined ? 'it had not asked the log' : responseOfLog;
  return reason('sink/message-believed', { did, message: describeTrigger(trigger), log }, events);
}

/** The sink has given up a HOLD, at a timer or at one more failed access. */
function onLongHold({ history, did, trigger, freshAccess, unclearAccess }: Undecided): Reason | undefined {
  if (trigger.method !== 'clock.advance' && unclearAccess === undefined) return undefined;
  const sinceLastEmpty = history.logAccesses.slice(
    history.logAccesses.findLastIndex(({ outcome }) => outcome === 'EMPTY') + 1,
  );
  // A HOLD must have lasted, so this compares times and not positions. An advance begins at the old time, so an access in the same ms
  // as the trigger's beginning is old enough too.
  const beganBeforeMs = freshAccess?.beganAtMs ?? trigger.beganAtMs + 1;
  const holdStart = sinceLastEmpty.find(({ beganAtMs }) => beganAtMs < beganBeforeMs);
  return holdStart && reason('sink/hold-timed-out', { did }, history.traceEventsOf(holdStart, freshAccess));
}

/** The log was EMPTY, or the sink has not asked it. */
function onTriggerAlone({ did, trigger, freshAccess, events }: Undecided): Reason {
  if (freshAccess !== undefined) return reason('sink/acted-on-empty-log', { did }, events);
  if (trigger.method === 'clock.advance') return reason('sink/timer-without-log', { did }, events);
  return reason('sink/ended-on-occasion', { did, occasion: describeTrigger(trigger) }, events);
}
