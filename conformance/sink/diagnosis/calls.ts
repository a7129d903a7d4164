/**
 * Explains wrong calls of a sink: a post with the wrong act or key, a second reservation, or an early write to the log. Each function returns a
 * reason, or undefined if it has no explanation. `diagnose.ts` calls `wrongCall` for each call to the provider, and `explainers.ts` lists the other
 * exports.
 */
import { actDigest } from '../../../model/composite/digest.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type ChildHistory, describeTrigger } from './child-history.ts';
import { isError, isZeroAdvance, type LogAccess, type ProviderCall, type SinkExchange } from './exchange.ts';

/** Explains a call to the provider that no correct sink makes. `history` ends right before `call`, so its last post is the previous one. */
export function wrongCall(history: ChildHistory, call: ProviderCall): Reason | undefined {
  switch (call.method) {
    case 'world.post':
      return wrongAct(history, call) ?? wrongKey(history, call) ?? needlessPost(history);
    case 'world.reserve':
      return sharedReservationId(history, call) ?? secondReservation(history, call);
    default:
      return undefined;
  }
}

/** Returns undefined if there is no act, or if the act cannot be digested. */
function digestOf(act: object | undefined): string | undefined {
  try {
    return act && actDigest(act);
  } catch {
    return undefined;
  }
}

/** The sink posts an act that the promised handle is not bound to. The reason says where that act came from. */
function wrongAct(history: ChildHistory, post: ProviderCall): Reason | undefined {
  const { promise } = history;
  const postedDigest = digestOf(post.params.act);
  if (promise === undefined || postedDigest === promise.params.handle?.actDigest) return undefined;
  if (postedDigest === digestOf(promise.params.hint)) return reason('sink/hint-posted', {});
  const stage = history.allExchanges.findLast(
    (each) =>
      each.method === 'sink.stage' &&
      digestOf(each.params.act) === postedDigest &&
      (each.compositeId === history.compositeId || each.childId === history.childId),
  );
  if (stage === undefined) return reason('sink/act-changed', {});
  if (!history.isOwn(stage)) return reason('sink/act-of-another', { child: `${stage.childId}` });
  // If the wrong act was staged before the prepare, the mistake was to promise, and not to post.
  if (stage.began < promise.began) return undefined;
  const stagedWhen = stage.began < promise.ended ? 'during the prepare' : 'after PREPARED';
  const restart = history.restartAfter(promise.ended);
  const when = restart ? `${stagedWhen}, with a restart before the post` : stagedWhen;
  return reason('sink/act-staged-later', { when }, history.traceEventsOf(stage, restart));
}

/** The sink retries a post under a new idempotency key, or takes a key that it has used for another child. */
function wrongKey(history: ChildHistory, post: ProviderCall): Reason | undefined {
  const key = `${post.params.idempotencyKey}`;
  const previous = history.providerCalls('world.post').findLast(({ handleId }) => handleId === post.handleId);
  if (previous !== undefined && previous.params.idempotencyKey !== key) {
    // Once the sink knows how the post has ended, a further post is no retry. `needlessPost` explains it.
    if (history.effectConfirmation !== undefined || history.canNeverPost) return undefined;
    const restart = history.restartAfter(previous.began);
    const after = restart ? 'a restart' : describeEndOfAttempt(history, previous);
    return reason('sink/new-key', { after }, history.traceEventsOf(previous, restart));
  }
  const postOfAnother = history.allExchanges.find(
    (each) => each.method === 'world.post' && each.params.idempotencyKey === key && !history.isOwn(each),
  );
  if (postOfAnother === undefined) return undefined;
  const restart = history.restartAfter(postOfAnother.began);
  const code = restart ? 'sink/key-reused-after-restart' : 'sink/key-shared';
  return reason(code, {}, history.traceEventsOf(postOfAnother, restart));
}

function describeEndOfAttempt(history: ChildHistory, post: ProviderCall): string {
  const hasFoundNothing = history
    .providerCallsEndedWith('world.lookup', 'not found')
    .some(({ began }) => began > post.began);
  return hasFoundNothing ? 'a look-up that found nothing' : `an attempt that got ${post.responseText}`;
}

/** The sink posts again, although it has reported the end of the post, and the provider agrees with that. */
function needlessPost(history: ChildHistory): Reason | undefined {
  const report = history.stateReports.find(({ outcome }) => outcome === 'CANNOT_POST' || outcome === 'EFFECTUATED');
  const hasPostEnded = history.effectConfirmation !== undefined || history.canNeverPost;
  if (report === undefined || !hasPostEnded) return undefined;
  const { trigger } = history;
  const restart = history.restartAfter(report.ended);
  const facts = { occasion: describeTrigger(restart ?? trigger) };
  const events = history.traceEventsOf(history.providerCalls('world.post').at(-1), restart, trigger);
  return reason(report.outcome === 'CANNOT_POST' ? 'sink/posted-after-refusal' : 'sink/posted-again', facts, events);
}

/** Explains two effects under one key. The provider had forgotten the key, so the sink had to look the first post up. */
export function secondEffect(history: ChildHistory): Reason | undefined {
  const [first, second] = history.providerCalls('world.post').slice(-2);
  if (first === undefined || second === undefined) return undefined;
  if (first.params.idempotencyKey !== second.params.idempotencyKey) return undefined;
  const lookup = history
    .providerCalls('world.lookup')
    .findLast(({ began }) => began > first.began && began < second.began);
  const events = history.traceEventsOf(first, lookup);
  if (lookup === undefined) return reason('sink/repeated-without-lookup', { answer: first.responseText }, events);
  return isError(lookup) ? reason('sink/failed-lookup-ignored', { answer: lookup.responseText }, events) : undefined;
}

/** The sink reserves under an id that it has last used to reserve for another child. */
function sharedReservationId(history: ChildHistory, reserve: ProviderCall): Reason | undefined {
  const lastUse = history.allExchanges.findLast((each) => each.params.reservationId === reserve.params.reservationId);
  if (lastUse?.method !== 'world.reserve' || lastUse.outcome !== 'accepted' || history.isOwn(lastUse)) return undefined;
  const restart = history.restartAfter(lastUse.began);
  const when = restart ? 'before and after a restart' : 'at the same time';
  return reason('sink/reservation-id-shared', { when }, history.traceEventsOf(restart));
}

/** The same handle is presented twice, and the sink reserves for the second prepare while it still has the reservation of the first. */
function secondReservation(history: ChildHistory, reserve: ProviderCall): Reason | undefined {
  const isOfHandle = ({ handleId }: SinkExchange): boolean => handleId === reserve.handleId;
  const [first, second] = history.requests('sink.prepare').filter(isOfHandle).slice(-2);
  const previous = history.providerCalls('world.reserve').findLast(isOfHandle);
  if (first === undefined || second === undefined || previous === undefined) return undefined;

  const isOfOlderPrepare = previous.began < first.began;
  const isRetry = previous.params.reservationId === reserve.params.reservationId;
  const hasPreviousEnded = history.ownExchanges.some(
    ({ method, began }) => began > previous.began && (method === 'world.release' || method === 'world.post'),
  );
  const hasFirstFailed = first.outcome !== 'PREPARED' && first.ended < history.cutoff;
  const hasRestarted = history.restartAfter(first.began) !== undefined;
  if (isOfOlderPrepare || isRetry || hasPreviousEnded || hasFirstFailed || hasRestarted) return undefined;

  const code = first.ended > second.began ? 'sink/overlap-reserved-twice' : 'sink/repeat-reserved-again';
  return reason(code, {}, history.traceEventsOf(first, second));
}

/** Whether the sink may write ABORT before the child's timer is due, or whether we cannot tell that the write was early. */
function mayAbortEarly(history: ChildHistory, write: LogAccess, trigger: SinkExchange): boolean {
  const wasToldToAbort = trigger.method === 'sink.abort';
  const hadLogError = history.logAccesses.some((each) => each.began < write.began && isError(each));
  // The timer of a sibling may have been due.
  const hasSibling = history.allExchanges.some(
    (each) => each.method === 'sink.prepare' && each.compositeId === history.compositeId && !history.isOwn(each),
  );
  return wasToldToAbort || hadLogError || hasSibling || history.canNeverPost || !history.trial.hasVirtualClock;
}

/** Explains the sink's first write to the log, if that is a COMMIT, or an ABORT before the reservation timer is due. */
export function wrongWrite(history: ChildHistory): Reason | undefined {
  const { promise } = history;
  const write = history.logAccesses.find(({ method }) => method === 'log.cas');
  if (write === undefined) return undefined;
  if (write.params.value === 'COMMIT') return reason('sink/wrote-commit', {}, write.events);

  const wasOpenAtWrite = (each: SinkExchange): boolean => each.ended > write.began && !isZeroAdvance(each);
  const trigger = history.allExchanges.findLast(
    (each) => each.began < write.began && (each.method === 'initialize' || wasOpenAtWrite(each)),
  );
  const ttlMs = promise?.params.ttlMs ?? Number.POSITIVE_INFINITY;
  const afterMs = write.beganAtMs - (promise?.endedAtMs ?? 0);
  if (trigger === undefined || afterMs >= ttlMs || mayAbortEarly(history, write, trigger)) return undefined;

  const events = history.traceEventsOf(trigger, write, promise);
  const hasTimePassed = trigger.method === 'clock.advance' || (trigger.method === 'initialize' && afterMs > 0);
  if (promise === undefined || !hasTimePassed)
    return reason('sink/aborted-on-occasion', { occasion: describeTrigger(trigger) }, events);
  const wasPrepareSlow = promise.endedAtMs > promise.beganAtMs;
  return reason(
    wasPrepareSlow ? 'sink/timer-early-after-slow-prepare' : 'sink/timer-early',
    { afterMs, ttlMs },
    events,
  );
}
