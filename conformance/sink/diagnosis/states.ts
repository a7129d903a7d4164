/**
 * Explains why a state that a sink has reported for a child is wrong. `report` is the request whose response has that state. Each function returns a
 * reason, or undefined if it has no explanation. `diagnose.ts` calls `wrongState` for each response, and `explainers.ts` lists the other exports.
 */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type ChildHistory, describeTrigger } from './child-history.ts';
import {
  gaveDecision,
  HANDLE_REFUSAL_CODES,
  isCommitOrAbort,
  isError,
  isResponse,
  reportsOpenState,
  type SinkExchange,
  type SinkRequest,
  START_OF_TRIAL,
} from './exchange.ts';

/** A sink that gives up later than this after its only post has run out of time. One that gives up sooner has misread a failure. */
const GIVE_UP_SPAN_MS = 3_600_000;

/** Explains a state that no correct sink reports. `history` ends right before that response. */
export function wrongState(history: ChildHistory, report: SinkRequest): Reason | undefined {
  if (claimsMissingEffect(history, report)) return whyEffectIsClaimed(history, report);
  if (!isAboutPromise(history, report)) return undefined;
  switch (report.outcome) {
    case 'CANNOT_POST':
      return history.trial.postsAtProvider && !history.canNeverPost ? whyPostIsGivenUp(history) : undefined;
    case 'HOLD':
      return holdAfterDecision(history, report);
    case 'NEVER_PREPARED':
      return whyPromiseIsForgotten(history, report);
    default:
      return undefined;
  }
}

/** Whether the state or the receipt says that there is an effect, which the provider has neither confirmed nor made. */
function claimsMissingEffect(history: ChildHistory, { outcome, result, compositeId, childId }: SinkRequest): boolean {
  const { postsAtProvider, provider } = history.trial;
  const { receipt } = result;
  const claimsEffect =
    outcome === 'EFFECTUATED' || receipt?.decision === 'EFFECTUATED' || receipt?.effectId !== undefined;
  if (!claimsEffect || !postsAtProvider || history.effectConfirmation !== undefined) return false;
  return provider.effectsOf(`${compositeId}`, `${childId}`).length === 0;
}

/** Whether the request was sent after the promise, and can only be about that promise. Prepares are left to `promises.ts`. */
function isAboutPromise(history: ChildHistory, { method, began, handleId, params }: SinkRequest): boolean {
  const { promise } = history;
  if (promise === undefined || promise.ended > began || method === 'sink.prepare') return false;
  // A status request names no handle, so its response may be about any handle that was presented for the child.
  if (method === 'sink.status')
    return history.requests('sink.prepare').every((each) => each.handleId === promise.handleId);
  return handleId === promise.handleId && params.compositeDigest === promise.params.compositeDigest;
}

const lastPostOrLookup = (history: ChildHistory): SinkExchange | undefined =>
  history.ownExchanges.findLast(({ method }) => method === 'world.post' || method === 'world.lookup');

/** The last webhook, if it has this type, and the sink has not asked the provider since. */
function uncheckedWebhook(history: ChildHistory, type: string): SinkExchange | undefined {
  const webhook = history.allExchanges.findLast(({ method }) => method === 'world.event');
  if (webhook?.params.type !== type) return undefined;
  return webhook.began > (lastPostOrLookup(history)?.began ?? START_OF_TRIAL) ? webhook : undefined;
}

/** Guesses what the sink has taken for a confirmation, from the most specific cause to the most general. */
function whyEffectIsClaimed(history: ChildHistory, { outcome, method }: SinkRequest): Reason {
  if (outcome !== 'EFFECTUATED') return reason('sink/receipt-tells-effect', { state: `${outcome}` });
  const webhook = uncheckedWebhook(history, 'effect.accepted');
  if (webhook !== undefined)
    return reason('sink/webhook-believed', { type: 'effect.accepted', did: 'said EFFECTUATED' }, webhook.events);

  const attempt = lastPostOrLookup(history);
  if (attempt === undefined) {
    // The sink has posted only for a child with the same id in another composite.
    const hasPostedForNamesake = history.allExchanges.some(
      (each) => each.method === 'world.post' && each.childId === history.childId && !history.isOwn(each),
    );
    if (hasPostedForNamesake) return reason('sink/state-of-namesake', { method });
    return reason('sink/effect-unconfirmed', { method, provider: 'it had not posted' });
  }

  // After its attempt, the sink has looked up the post of another child, and has found that one.
  const lookupOfAnother = history.allExchanges.findLast(
    (each) => each.method === 'world.lookup' && each.began > attempt.began && !history.isOwn(each),
  );
  if (lookupOfAnother?.outcome === 'found') return reason('sink/lookup-of-another', {}, history.traceEventsOf(attempt));
  // After a restart, the sink has taken its stored intent to post for the effect.
  const restart = history.restartAfter(attempt.began);
  if (restart !== undefined) return reason('sink/intent-taken-for-effect', {}, history.traceEventsOf(attempt, restart));
  const provider = `its last ${attempt.method} got ${attempt.responseText}`;
  return reason('sink/effect-unconfirmed', { method, provider }, history.traceEventsOf(attempt));
}

/** The sink reports CANNOT_POST, although the provider has not refused permanently. */
function whyPostIsGivenUp(history: ChildHistory): Reason | undefined {
  const webhook = uncheckedWebhook(history, 'effect.refused') ?? uncheckedWebhook(history, 'reservation.expired');
  if (webhook !== undefined)
    return reason('sink/webhook-believed', { type: `${webhook.params.type}`, did: 'gave up the post' }, webhook.events);
  const posts = history.providerCalls('world.post');
  const [firstPost] = posts;
  const attempt = lastPostOrLookup(history);
  if (firstPost === undefined || attempt === undefined) return undefined;
  const events = history.traceEventsOf(posts.at(-1), attempt);
  const spanMs = attempt.beganAtMs - firstPost.beganAtMs;
  const hasKeptTrying = posts.length > 1 || spanMs > GIVE_UP_SPAN_MS;
  if (hasKeptTrying) return reason('sink/post-given-up', { attempts: posts.length, ms: spanMs }, events);
  return reason('sink/failure-taken-for-final', { call: attempt.method, answer: attempt.responseText }, events);
}

/** The sink reports HOLD, although the log had given it a decision before the request. */
function holdAfterDecision(history: ChildHistory, report: SinkRequest): Reason | undefined {
  const decision = history.logAccesses.find((each) => gaveDecision(each) && each.ended < report.began);
  const { lastAccess } = history;
  if (decision === undefined || lastAccess === undefined) return undefined;
  if (lastAccess === decision && decision.result.value === 'RETIRED')
    return reason('sink/retired-misread', { did: 'stayed in HOLD', answer: decision.responseText }, decision.events);

  // The sink has acted on the decision, and a failed access has thrown it back. A restart may have cost it the decision instead.
  const posts = history.providerCalls('world.post');
  const hasActed =
    posts.length > 0 ||
    history.stateReports.some(
      ({ outcome }) => outcome === 'POSTING' || outcome === 'EFFECTUATED' || outcome === 'RELEASED',
    );
  if (!hasActed || !isError(lastAccess) || history.restartAfter(decision.ended) !== undefined) return undefined;
  const isOlderThanDecision = lastAccess.began < decision.ended;
  const code = isOlderThanDecision ? 'sink/late-answer-acted-on' : 'sink/hold-after-decision';
  return reason(code, { value: `${decision.outcome}` }, history.traceEventsOf(decision, posts.at(-1), lastAccess));
}

/** Explains a REJECTED in response to a request that is no prepare, and that names the promised handle or none. */
export function refusedMessage(history: ChildHistory, last: SinkExchange): Reason | undefined {
  if (!isResponse(last) || last.outcome !== 'REJECTED' || last.method === 'sink.prepare') return undefined;
  const promisedHandleId = history.promise?.handleId;
  return (last.handleId ?? promisedHandleId) === promisedHandleId ? whyPromiseIsForgotten(history, last) : undefined;
}

/** The sink reports NEVER_PREPARED or REJECTED for a child that it knew before. The reason says what has happened in between. */
function whyPromiseIsForgotten(history: ChildHistory, report: SinkRequest): Reason | undefined {
  const lastKnown = history.stateReports.findLast(
    (each) => each !== report && each.outcome !== 'REJECTED' && each.outcome !== 'NEVER_PREPARED',
  );
  if (lastKnown === undefined) return undefined;
  const inBetween = history.allExchanges.filter(({ began }) => began > lastKnown.ended);
  const wasOpen = reportsOpenState(lastKnown);
  const facts = { state: `${lastKnown.outcome}`, answer: report.responseText };
  const restart = history.restartAfter(lastKnown.ended);
  const events = history.traceEventsOf(history.promise, restart, report);
  if (restart !== undefined)
    return reason(wasOpen ? 'sink/promise-lost-in-restart' : 'sink/end-lost-in-restart', facts, events);

  const outage = inBetween.findLast(({ params }) => params.consumeStore === 'down');
  if (outage !== undefined)
    return reason(
      'sink/ended-on-occasion',
      { did: 'forgot its promise', occasion: describeTrigger(outage) },
      outage.events,
    );

  // A promise outlives its handle, but the sink has verified the handle again at the commit or abort.
  if (report.outcome === 'REJECTED') {
    const hasVerifiedAgain =
      wasOpen && isCommitOrAbort(report) && report.result.reasonCode === HANDLE_REFUSAL_CODES.staleHandle;
    return hasVerifiedAgain ? reason('sink/decision-refused', {}, events) : undefined;
  }

  // The sink seems to drop records by their age or their number, so the reason gives both.
  const prepares = inBetween.filter((each) => each.method === 'sink.prepare' && !history.isOwn(each)).length;
  return reason('sink/record-dropped', { ...facts, ms: report.beganAtMs - lastKnown.beganAtMs, prepares }, events);
}

/** The sink responds to a commit or abort with a definite error ("nothing has happened"), although a post may have worked. */
export function openPostDenied(history: ChildHistory, last: SinkExchange): Reason | undefined {
  const post = history.providerCallsEndedWith('world.post', 'indefinite').at(-1);
  if (!isCommitOrAbort(last) || last.outcome !== 'definite' || post === undefined) return undefined;
  return reason('sink/open-post-denied', { answer: post.responseText }, history.traceEventsOf(post, last));
}
