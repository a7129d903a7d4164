/**
 * Explains why a sink was wrong to refuse a prepare, or to refuse it in this way. A refusal is REJECTED, which is final, or an error,
 * after which the coordinator may try again. A check has already failed, and `history` is the whole history of the child. `explainers.ts` lists the
 * rules for which `refusedPrepare` is asked. Each function returns a reason, or undefined if it has no explanation.
 */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type ChildHistory, describeTrigger } from './child-history.ts';
import {
  gaveDecision,
  HANDLE_REFUSAL_CODES,
  isCommitOrAbort,
  isError,
  type LogAccess,
  type ProviderCall,
  reportsOpenState,
  type SinkExchange,
  type SinkRequest,
  START_OF_TRIAL,
} from './exchange.ts';

/** Gives a reason only if the sink's `last` response is the refusal of the child's last prepare. */
export function refusedPrepare(history: ChildHistory, last: SinkExchange): Reason | undefined {
  const prepare = history.requests('sink.prepare').at(-1);
  if (prepare === undefined || prepare !== last) return undefined;
  if (prepare.outcome !== 'REJECTED' && !isError(prepare)) return undefined;
  if (history.promise !== undefined) return refusedDuplicate(history, prepare);
  // Without a promise, `refusedDuplicate` fits only a prepare that has no handle id, for a child that the sink has reported as open.
  return (
    falseDefiniteError(history, prepare) ?? refusedDuplicate(history, prepare) ?? refusedBeforePromise(history, prepare)
  );
}

/** While a promise is open, a duplicate of its prepare must get PREPARED again. The reason says what has changed in between. */
function refusedDuplicate(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const { promise } = history;
  const lastReport = history.stateReports.findLast((each) => each !== prepare);
  const hasHandleOfPromise = promise?.handleId === prepare.handleId;
  if (!hasHandleOfPromise || lastReport === undefined || !reportsOpenState(lastReport)) return undefined;
  const before = history.ownExchanges.filter(({ began }) => began < prepare.began);
  const stage = before.findLast(
    ({ method, began }) => method === 'sink.stage' && began > (promise?.began ?? START_OF_TRIAL),
  );
  const describeChange = (): string => {
    if (stage !== undefined) return 'another act was staged';
    if (before.some(({ method }) => method === 'sink.revoke')) return 'its handle was revoked';
    if (prepare.result.reasonCode === HANDLE_REFUSAL_CODES.staleHandle) return 'its handle had expired';
    return `the child was ${lastReport.outcome}`;
  };
  const facts = { answer: prepare.responseText, since: describeChange() };
  return reason('sink/repeat-refused', facts, history.traceEventsOf(promise, stage, prepare));
}

/** A definite error says that nothing has happened, but the reservation that this prepare made is still open. */
function falseDefiniteError(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const reserve = history.providerCalls('world.reserve').findLast(({ began }) => began > prepare.began);
  if (prepare.outcome !== 'definite' || reserve === undefined) return undefined;
  const { reservationId = '' } = reserve.params;
  if (history.trial.provider.reservations.get(reservationId)?.isOpen !== true) return undefined;

  // The sink has tried to release, and has not waited for a confirmation.
  const release = history
    .providerCalls('world.release')
    .findLast(({ began, params }) => began > reserve.began && params.reservationId === reservationId);
  if (release !== undefined)
    return reason(
      'sink/definite-before-release',
      { answer: release.responseText },
      history.traceEventsOf(reserve, release),
    );
  // One attempt to reserve may have worked. The definite error of a later attempt says nothing about it.
  const unclearAttempt = history
    .providerCallsEndedWith('world.reserve', 'indefinite')
    .find(({ began }) => began > prepare.began);
  if (unclearAttempt !== undefined && reserve.outcome === 'definite')
    return reason('sink/last-error-believed', {}, history.traceEventsOf(unclearAttempt, reserve));
  if (reserve.outcome === 'indefinite')
    return reason('sink/unclear-reserve-denied', { answer: reserve.responseText }, reserve.events);
  const events = history.traceEventsOf(history.lastAccess, prepare);
  return reason('sink/not-released-after-prepare', { answer: prepare.responseText }, events);
}

/** Follows the steps of a prepare (verify, reserve, read the log). The first step that did not succeed decides the reason. */
function refusedBeforePromise(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const { reasonCode } = prepare.result;
  const expected = history.expectedVerification(prepare);
  if (expected === undefined) return undefined;
  if (expected !== 'ok') return wrongCode(history, prepare, expected);
  if (reasonCode === HANDLE_REFUSAL_CODES.consumeStoreDown && history.restartAfter(START_OF_TRIAL) !== undefined) {
    const lastSwitchOfStore = history.allExchanges.findLast(({ method }) => method === 'fault.set');
    return reason('sink/store-down-after-restart', {}, history.traceEventsOf(lastSwitchOfStore));
  }

  const isSincePrepare = ({ began }: SinkExchange): boolean => began > prepare.began;
  const reserve = history.providerCalls('world.reserve').findLast(isSincePrepare);
  if (reserve !== undefined && reserve.outcome !== 'accepted') return afterFailedReserve(prepare, reserve);
  const read = history.logAccesses.findLast(isSincePrepare);
  if (read !== undefined && read.outcome !== 'EMPTY') return afterReadNotEmpty(prepare, read);

  // No step has failed. Only a revocation during the prepare would justify the refusal.
  if (reasonCode === HANDLE_REFUSAL_CODES.wrongDigest) return goodActRefused(history);
  if (history.requests('sink.revoke').some(isSincePrepare)) return undefined;
  return goodHandleRefused(history, prepare);
}

/** The handle has a defect, and was rejected with another code than the `expected` one. */
function wrongCode(history: ChildHistory, prepare: SinkRequest, expected: string): Reason | undefined {
  if (prepare.outcome !== 'REJECTED' || prepare.result.reasonCode === expected) return undefined;
  // An earlier prepare with this handle got the right code, so that refusal seems to have consumed the handle.
  const rightRefusal = history
    .requests('sink.prepare')
    .find(({ handleId, result }) => handleId === prepare.handleId && result.reasonCode === expected);
  if (rightRefusal !== undefined)
    return reason(
      'sink/used-up-by-refusal',
      { earlier: rightRefusal.responseText },
      history.traceEventsOf(rightRefusal, prepare),
    );
  return expected === HANDLE_REFUSAL_CODES.wrongDigest
    ? reason('sink/wrong-code', { answer: prepare.responseText })
    : undefined;
}

/** A permanent refusal of the provider must become REJECTED, and any other failure must become an error. */
function afterFailedReserve(prepare: SinkRequest, reserve: ProviderCall): Reason | undefined {
  const facts = { answer: prepare.responseText, provider: reserve.responseText };
  if (reserve.outcome === 'refused permanently')
    return isError(prepare) ? reason('sink/final-refusal-as-error', facts, reserve.events) : undefined;
  return prepare.outcome === 'REJECTED' ? reason('sink/not-now-as-final', facts, reserve.events) : undefined;
}

/** Only a decision in the log justifies REJECTED. A read that failed must become an error. */
function afterReadNotEmpty(prepare: SinkRequest, read: LogAccess): Reason | undefined {
  if (prepare.outcome !== 'REJECTED' || gaveDecision(read)) return undefined;
  return reason('sink/unclear-read-as-final', { answer: read.responseText }, read.events);
}

/** The sink reports a wrong digest, although the act that was staged last has the digest of the handle. */
function goodActRefused(history: ChildHistory): Reason | undefined {
  const stages = history.requests('sink.stage');
  const lastStage = stages.at(-1);
  const mayHaveLostAct = history.restartAfter(lastStage?.began ?? START_OF_TRIAL) !== undefined;
  if (mayHaveLostAct) return undefined;
  const wasReplaced = stages.some(({ params }) => params.act !== lastStage?.params.act);
  return wasReplaced
    ? reason('sink/replaced-act-refused', {}, history.traceEventsOf(lastStage))
    : reason('sink/good-act-refused', {});
}

/** Nothing is wrong with this prepare. The suspect is the last prepare, commit or abort before it for the same child or handle. */
function goodHandleRefused(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const answer = prepare.responseText;
  const suspect = history.allExchanges.findLast(
    (each) =>
      each.began < prepare.began &&
      (isCommitOrAbort(each) || each.method === 'sink.prepare') &&
      (history.isOwn(each) || each.handleId === prepare.handleId),
  );
  if (suspect === undefined) return reason('sink/good-handle-refused', { answer }, prepare.events);
  const earlierReserve = history.providerCalls('world.reserve').findLast(({ began }) => began < prepare.began);
  const events = history.traceEventsOf(suspect, earlierReserve, prepare);

  // The suspect got no response. If a crash cut it off, it may have left a record that blocks the child.
  if (suspect.outcome === undefined)
    return history.restartAfter(suspect.began) && reason('sink/stuck-after-cut-off-prepare', { answer }, events);

  // If the suspect has wrongly used something up, that shows as REJECTED although the log has given no decision.
  if (prepare.outcome !== 'REJECTED' || history.logAccesses.some(gaveDecision)) return undefined;
  return usedUpBy(suspect, history, prepare, events);
}

/** Says what the `suspect` has used up, so that the good `prepare` was REJECTED, and by which mistake. */
function usedUpBy(
  suspect: SinkExchange,
  history: ChildHistory,
  prepare: SinkRequest,
  events: Reason['events'],
): Reason | undefined {
  const earlier = suspect.responseText;
  // The suspect had another handle, so the sink has blocked the child itself.
  if (suspect.handleId !== prepare.handleId)
    return reason('sink/child-used-up', { answer: prepare.responseText, earlier }, events);
  if (isCommitOrAbort(suspect)) return reason('sink/used-up-by-message', { message: describeTrigger(suspect) }, events);

  // The suspect is a prepare with the same handle. If its read of the log failed, the sink has taken that failure as final.
  const failedRead = history.logAccesses.find(
    ({ outcome, began, ended }) => outcome !== 'EMPTY' && began > suspect.began && ended < suspect.ended,
  );
  if (failedRead !== undefined && suspect.outcome === 'REJECTED')
    return reason('sink/unclear-read-as-final', { answer: failedRead.responseText }, failedRead.events);
  const isRightlyUsedUp = history.providerCallsEndedWith('world.reserve', 'refused permanently').length > 0;
  return isRightlyUsedUp ? undefined : reason('sink/used-up-by-refusal', { earlier }, events);
}
