/**
 * Explains why a sink has left out something that is due: a post, a release, an access to the log, or an alert. A check has already failed, and
 * `explainers.ts` asks these functions only to choose the reason. Each tests the known causes from the most specific to the most general, and returns
 * undefined if it has no explanation. The thresholds are rules of thumb.
 *
 * For example, the sink reads COMMIT, its `world.post` fails once, and it is restarted. If it never posts again, the reason is
 * `sink/not-resumed`.
 */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type ChildHistory, describeTrigger } from './child-history.ts';
import {
  gaveDecision,
  isError,
  isLogAccess,
  type LogAccess,
  type ProviderCall,
  type SinkExchange,
  type SinkRequest,
  START_OF_TRIAL,
} from './exchange.ts';

/** A backoff is recognized by this many pauses, each of which is at least `BACKOFF_FACTOR` times the one before. */
const BACKOFF_PAUSES = 3;
const BACKOFF_FACTOR = 1.5;
/** A sink has given up once it has been silent for more than this many of its pauses between retries. */
const PAUSES_UNTIL_GIVEN_UP = 4;
/** A post is overdue once the sink has been silent for more than this many retry intervals. */
const RETRIES_UNTIL_OVERDUE = 2;
/** This many failed calls for other children show that the sink is retrying for them. */
const FAILURES_THAT_SHOW_RETRIES = 2;

const COORDINATOR_MESSAGES: readonly string[] = ['sink.prepare', 'sink.commit', 'sink.abort'];

/** Whether the last attempts look like an exponential backoff. */
function hasGrowingPauses(attempts: readonly SinkExchange[]): boolean {
  const times = [...new Set(attempts.map(({ beganAtMs }) => beganAtMs))].slice(-(BACKOFF_PAUSES + 1));
  const pauses = times.slice(1).map((time, previous) => time - (times[previous] ?? 0));
  if (pauses.length !== BACKOFF_PAUSES) return false;
  return pauses.slice(1).every((pause, previous) => pause >= BACKOFF_FACTOR * (pauses[previous] ?? 0));
}

/** Detects a partial recovery: since the restart, the sink has resumed `call` only for other composites. */
function skippedInRecovery(history: ChildHistory, restart: SinkExchange | undefined, call: string): Reason | undefined {
  if (restart === undefined) return undefined;
  const sinceRestart = history.allExchanges.filter(({ began }) => began > restart.began);
  // A call shows a recovery only if no message of the coordinator has prompted it.
  const prompted = new Set<string | undefined>();
  const resumed = new Set<string | undefined>();
  for (const { method, compositeId } of sinceRestart) {
    if (COORDINATOR_MESSAGES.includes(method)) prompted.add(compositeId);
    else if (method === call && !prompted.has(compositeId) && compositeId !== history.compositeId)
      resumed.add(compositeId);
  }
  if (resumed.size === 0) return undefined;
  const stagedBefore = history.allExchanges.filter(
    ({ method, began }) => method === 'sink.stage' && began < restart.began,
  );
  const facts = { resumed: resumed.size, records: stagedBefore.length };
  return reason('sink/passed-over', facts, history.traceEventsOf(history.promise, restart));
}

/** The time from the first attempt to the last, in ms. It is 0 if the sink has never retried after a pause. */
const retrySpanMs = (attempts: readonly SinkExchange[]): number =>
  (attempts.at(-1)?.beganAtMs ?? 0) - (attempts[0]?.beganAtMs ?? 0);

/** Whether the sink had stopped retrying long before its next restart, which is then not the cause. */
function gaveUpBeforeRestart(history: ChildHistory, attempts: readonly SinkExchange[]): boolean {
  const last = attempts.at(-1);
  const lastAttemptAtMs = last?.beganAtMs ?? 0;
  const restartIndex = history.allExchanges.findIndex(
    ({ method, began }) => method === 'initialize' && began > (last?.began ?? START_OF_TRIAL),
  );
  const lastBeforeRestart = history.allExchanges[restartIndex - 1];
  const lastAliveAtMs = lastBeforeRestart?.beganAtMs ?? 0;
  const lastPauseMs = lastAttemptAtMs - (attempts.at(-2)?.beganAtMs ?? 0);
  const expectedPauseMs = Math.max(lastPauseMs, history.trial.retryMs);
  return retrySpanMs(attempts) > 0 && lastAliveAtMs - lastAttemptAtMs > PAUSES_UNTIL_GIVEN_UP * expectedPauseMs;
}

/**
 * Explains why the sink has stopped trying `call`, which is a post or a release. `dueSince` is the exchange that made
 * the call due. Returns undefined if the sink has never tried, and neither a queue nor a restart explains that.
 */
function whyNotRetried(
  history: ChildHistory,
  call: string,
  attempts: readonly SinkExchange[],
  dueSince: SinkExchange,
): Reason | undefined {
  const last = attempts.at(-1);
  const silentSince = (last ?? dueSince).began;

  // The sink keeps retrying the same call for another child, so ours seems to be queued behind that one.
  const failuresOfOthers = history.allExchanges.filter(
    (each) => each.method === call && each.began > silentSince && !history.isOwn(each) && each.outcome !== 'accepted',
  );
  if (failuresOfOthers.length >= FAILURES_THAT_SHOW_RETRIES)
    return reason('sink/waits-behind-another', { call }, history.traceEventsOf(dueSince, failuresOfOthers.at(-1)));

  // A restart has made the sink forget the call.
  const restart = history.restartAfter(silentSince);
  if (restart !== undefined && !gaveUpBeforeRestart(history, attempts)) {
    const notResumed = reason('sink/not-resumed', { call }, history.traceEventsOf(last, restart));
    return skippedInRecovery(history, restart, call) ?? notResumed;
  }

  // The retry policy is at fault: its backoff has no cap, it limits the attempts, or it does not retry at all.
  if (last === undefined) return undefined;
  const events = history.traceEventsOf(last);
  const silentMs = history.trial.nowMs - last.beganAtMs;
  const spanMs = retrySpanMs(attempts);
  if (hasGrowingPauses(attempts)) return reason('sink/pause-grows', { call, ms: silentMs }, events);
  if (spanMs > 0) return reason('sink/attempts-end', { call, attempts: attempts.length, ms: spanMs }, events);
  return reason('sink/not-repeated', { call, answer: last.responseText, ms: silentMs }, events);
}

/** Explains why a child that has promised, and has read COMMIT, has no confirmed post. */
export function missingPost(history: ChildHistory): Reason | undefined {
  const { trial } = history;
  const commit = history.firstRead('COMMIT');
  if (commit === undefined || history.promise === undefined || history.effectConfirmation !== undefined)
    return undefined;
  const state = history.stateReports.at(-1)?.outcome;
  const posts = history.providerCalls('world.post');

  // After the provider's final refusal, no post is due. The sink must report CANNOT_POST instead.
  const finalRefusal = history.providerCallsEndedWith('world.post', 'refused permanently')[0];
  if (finalRefusal !== undefined) {
    if (state === 'CANNOT_POST') return undefined;
    const facts = { state: `${state}`, attempt: posts.indexOf(finalRefusal) + 1 };
    return reason('sink/final-refusal-ignored', facts, finalRefusal.events);
  }

  // We can say nothing if we do not see the sink's posts, if no post can succeed, or if the next retry may still come.
  const isWaitingToPost = state === 'POSTING' || state === 'PREPARED';
  if (!trial.postsAtProvider || history.canNeverPost || !isWaitingToPost) return undefined;
  const silentMs = trial.nowMs - (posts.at(-1)?.beganAtMs ?? commit.endedAtMs);
  if (silentMs <= RETRIES_UNTIL_OVERDUE * trial.retryMs) return undefined;

  const neverPosted = reason('sink/never-posted', { call: commit.method }, commit.events);
  return whyNotRetried(history, 'world.post', posts, commit) ?? neverPosted;
}

/** Finds the call that has made a reservation which is still open, although the sink has no reason to keep it. */
function leakedReserve(history: ChildHistory): ProviderCall | undefined {
  const { promise, trial } = history;
  const reserves = history.providerCalls('world.reserve');
  // Until the sink reads ABORT, it must keep the reservation that backs its promise.
  const isPromiseBinding = promise !== undefined && !history.hasRead('ABORT');
  const promised = isPromiseBinding ? reserves.findLast(({ began }) => began < promise.ended) : undefined;
  return reserves.find(
    ({ params: { reservationId = '' } }) =>
      reservationId !== promised?.params.reservationId && trial.provider.reservations.get(reservationId)?.isOpen,
  );
}

/** Explains a reservation that was left behind by a prepare which did not end in PREPARED. */
function whyLeftByPrepare(
  history: ChildHistory,
  reserve: ProviderCall,
  prepare: SinkRequest | undefined,
): Reason | undefined {
  const restart = history.restartAfter(reserve.began);
  const events = history.traceEventsOf(prepare, reserve, restart, history.lastAccess);
  // The prepare got no response. Either the sink crashed in the middle of it, or it is still running.
  if (prepare?.outcome === undefined)
    return restart === undefined ? undefined : reason('sink/reservation-lost-in-crash', {}, events);
  // The provider's error left open whether it had reserved, and the sink assumed that it had not.
  if (reserve.outcome === 'indefinite')
    return reason('sink/unclear-reserve-denied', { answer: reserve.responseText }, events);
  return reason('sink/not-released-after-prepare', { answer: prepare.responseText }, events);
}

/** Explains why a reservation that should have been released is still open at the provider. */
export function missingRelease(history: ChildHistory): Reason | undefined {
  const reserve = leakedReserve(history);
  if (reserve === undefined) return undefined;
  const releases = history
    .providerCalls('world.release')
    .filter(({ params }) => params.reservationId === reserve.params.reservationId);
  const lastRelease = releases.at(-1);

  const prepare = history.requests('sink.prepare').findLast(({ began }) => began < reserve.began);
  if (lastRelease === undefined && prepare?.outcome !== 'PREPARED') return whyLeftByPrepare(history, reserve, prepare);

  // A later release in the same composite has succeeded, so it seems to have overwritten the sink's note of this one.
  const hasLaterRelease =
    lastRelease !== undefined &&
    history.allExchanges.some(
      (each) =>
        each.method === 'world.release' &&
        each.compositeId === history.compositeId &&
        each.began > lastRelease.began &&
        each.outcome === 'accepted',
    );
  const hasRestarted = history.restartAfter(lastRelease?.began ?? START_OF_TRIAL) !== undefined;
  if (hasLaterRelease && !hasRestarted)
    return reason('sink/owed-release-replaced', {}, history.traceEventsOf(lastRelease));

  const abort = history.firstRead('ABORT');
  const neverReleased = reason('sink/never-released', {}, history.traceEventsOf(abort));
  return whyNotRetried(history, 'world.release', releases, abort ?? reserve) ?? neverReleased;
}

/** The exchanges that matter while a child that has promised waits for the decision. */
interface Wait {
  readonly promise: SinkRequest;
  /** The sink's latest read or write of the log. */
  readonly lastAccess: LogAccess;
  /** A restart or a repeated prepare during the wait. Either may have made the sink lose or reset its timer. */
  readonly restart: SinkExchange | undefined;
  readonly repeatedPrepare: SinkRequest | undefined;
}

/**
 * Explains why a child that has promised does not get a decision from the log. When its reservation timer fires, it
 * must read the log, and write ABORT if that is empty. If the log is unreachable, it must enter HOLD and keep trying.
 */
export function missingLogAccess(history: ChildHistory): Reason | undefined {
  const { promise, lastAccess, trial } = history;
  const knowsDecision = history.logAccesses.some(gaveDecision);
  if (promise === undefined || lastAccess === undefined || knowsDecision) return undefined;

  const state = history.stateReports.at(-1)?.outcome;
  const timerDueAtMs = promise.endedAtMs + (promise.params.ttlMs ?? 0);
  const waitStart = state === 'HOLD' ? lastAccess : promise;
  const restart = history.restartAfter(waitStart.began);
  const repeatedPrepare = history.requests('sink.prepare').findLast(({ began }) => began > waitStart.ended);
  const wait: Wait = { promise, lastAccess, restart, repeatedPrepare };

  // The sink found the log empty after its timer, and wrote no ABORT. A read for a repeated prepare does not count.
  const hasReadEmpty = lastAccess.method === 'log.read' && lastAccess.outcome === 'EMPTY';
  const isReadOfTimer =
    lastAccess.beganAtMs >= timerDueAtMs && lastAccess.began > (repeatedPrepare?.ended ?? START_OF_TRIAL);
  if (hasReadEmpty && isReadOfTimer) {
    const when = history.logAccesses.some(isError) ? 'after a HOLD' : 'at its timer';
    return reason('sink/no-abort-on-empty', { state: `${state}`, when }, lastAccess.events);
  }

  if (state === 'HOLD') return whySilentInHold(history, wait);
  const hasMissedTimer = trial.nowMs >= timerDueAtMs && lastAccess.beganAtMs < timerDueAtMs;
  return state === 'PREPARED' && hasMissedTimer ? whyTimerIsLate(history, wait) : undefined;
}

/** Explains why a child in HOLD has stopped asking the log. */
function whySilentInHold(history: ChildHistory, { lastAccess, restart, repeatedPrepare }: Wait): Reason | undefined {
  const { nowMs, retryMs } = history.trial;
  const silentMs = nowMs - lastAccess.beganAtMs;
  if (silentMs <= retryMs || lastAccess.outcome === 'EMPTY') return undefined;
  const events = history.traceEventsOf(lastAccess, restart, repeatedPrepare);

  const interruption = restart ?? repeatedPrepare;
  if (interruption !== undefined) {
    const silentSince = reason('sink/hold-silent-since', { occasion: describeTrigger(interruption) }, events);
    return skippedInRecovery(history, restart, 'log.read') ?? silentSince;
  }

  const failedAccesses = history.logAccesses.filter(({ outcome }) => outcome !== 'EMPTY');
  if (hasGrowingPauses(failedAccesses)) return reason('sink/pause-grows', { call: 'log.read', ms: silentMs }, events);

  // If later accesses fail too, the sink seems to retry for other children and not for ours.
  const laterFailures = history.allExchanges.filter(
    (each) => isLogAccess(each) && each.began > lastAccess.began && isError(each),
  );
  const code =
    laterFailures.length >= FAILURES_THAT_SHOW_RETRIES ? 'sink/hold-silent-beside-another' : 'sink/hold-silent';
  return reason(code, { ms: silentMs, retryMs }, events);
}

/**
 * Explains why the reservation timer has not fired, by an event that may have reset it. An earlier HOLD is blamed first, unless a restart
 * came after the last access to the log. Otherwise the later of a restart and a repeated prepare is blamed.
 */
function whyTimerIsLate(history: ChildHistory, { promise, lastAccess, restart, repeatedPrepare }: Wait): Reason {
  const earlierHold = history.stateReports.findLast(({ outcome }) => outcome === 'HOLD');
  const facts = { ttlMs: promise.params.ttlMs ?? 0, afterMs: history.trial.nowMs - promise.endedAtMs };
  const events = history.traceEventsOf(promise, restart, repeatedPrepare, earlierHold);
  if (earlierHold !== undefined && lastAccess.began > (restart?.began ?? START_OF_TRIAL))
    return reason('sink/timer-late-after-hold', facts, events);
  if (restart !== undefined && restart.began > (repeatedPrepare?.began ?? START_OF_TRIAL))
    return skippedInRecovery(history, restart, 'log.read') ?? reason('sink/timer-late-after-restart', facts, events);
  if (repeatedPrepare !== undefined) return reason('sink/timer-late-after-repeat', facts, events);
  return reason('sink/timer-late', facts, events);
}

/** Explains why the operator got no alert about a child in HOLD or CANNOT_POST. */
export function missingAlert(history: ChildHistory): Reason | undefined {
  const { stateReports: states, compositeId } = history;
  const state = states.at(-1)?.outcome;
  if (state !== 'HOLD' && state !== 'CANNOT_POST') return undefined;

  // Only an alert that came after the child was last seen in another state is about the present trouble.
  const lastInOtherState = states.findLast(({ outcome }) => outcome !== state)?.ended ?? START_OF_TRIAL;
  const allAlerts = history.allExchanges.filter(({ method }) => method === 'alert');
  const recentAlerts = allAlerts.filter(({ began }) => began > lastInOtherState);
  const isAboutOurComposite = (alert: SinkExchange): boolean => alert.compositeId === compositeId;
  if (recentAlerts.some(isAboutOurComposite)) return undefined;
  const events = history.traceEventsOf(
    state === 'HOLD' ? history.lastAccess : history.providerCalls('world.post').at(-1),
  );

  // An alert about a composite that has had no trouble with the log was probably meant for ours.
  const hadLogError = (id: string | undefined): boolean =>
    history.allExchanges.some((each) => isLogAccess(each) && each.compositeId === id && isError(each));
  const misnamedAlert = recentAlerts.find((alert) => !hadLogError(alert.compositeId));
  if (misnamedAlert !== undefined && state === 'HOLD')
    return reason('sink/alert-names-another', { named: `${misnamedAlert.compositeId}` }, events);

  if (allAlerts.length === 0) return reason('sink/no-alert', { state }, events);
  const earlier = allAlerts.some(isAboutOurComposite) ? 'this composite before' : 'another composite';
  return reason('sink/alert-not-repeated', { state, earlier }, events);
}
