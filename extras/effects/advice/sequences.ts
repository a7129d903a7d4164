/**
 * Has the patterns by which `why-seen.ts` explains a violation that needs no race: the program went wrong in steps that came one after another. Each exported
 * function is one pattern, and returns undefined unless the run shows it. The last, `retellWithoutPattern`, always applies, and just retells the run.
 */
import {
  type CallEvent,
  callsIn,
  type Event,
  isCrash,
  isUnclear,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { isWebhook } from '../history/calls.ts';
import { hasFoundNothing, shareTable } from '../history/statements.ts';
import { endOf, isClockStep, isDelay, sentAt, timeOf } from '../history/time.ts';
import { isAbortOrUndo } from './evidence.ts';
import { type FailureContext, isFaultedOrFailed, isKnownOrigin, isReading, RELEVANCE } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { hasNoFailureOrDelay, isDuplicate, repeatedWrites } from './patterns.ts';
import { advise } from './reasons.ts';
import { retellRunBetween } from './turns.ts';

/**
 * A customer checks out and gets a payment page. Another request or a job then closes the order. The customer's payment comes all
 * the same, and after its webhook the program keeps the money.
 */
export function paidAfterClosingPattern(failure: FailureContext): Explanation | undefined {
  const { events, calls, finding, affectingWrites: writes } = failure;
  const payment = events
    .filter((event) => event.type === 'late')
    .find(({ call, changes }) => call.isPage && changes.some(({ to }) => to === 'stands'));
  if (payment === undefined || payment.call.effect !== finding.effect || failure.isDuplicatedEffect) return undefined;
  const mayHaveOtherCause =
    events.some(isCrash) || calls.some((call) => isAbortOrUndo(call) || isFaultedOrFailed(call));
  if (mayHaveOtherCause) return undefined;

  const requests = callsIn(events).filter(({ to, subject }) => to === PROGRAM && subject === payment.call.subject);
  const webhook = requests.find((request) => isWebhook(request) && timeOf(request) > timeOf(payment));
  const checkout = failure.originOf(payment.call).request;
  if (webhook === undefined || checkout === undefined) return undefined;

  const otherActions = requests.filter(
    (each) => each.outcome === 'ok' && !isWebhook(each) && each.effect !== checkout.effect,
  );
  const writesOutsideRequests = writes.filter((write) => failure.originOf(write).request === undefined);
  const closings = [...otherActions, ...writesOutsideRequests];
  const isBetween = (call: CallEvent) => timeOf(call) > endOf(checkout) && endOf(call) < timeOf(webhook);
  const wasClosedBeforeWebhook = closings.length > 0 && closings.every(isBetween);
  const hasRecordChangedSince = !finding.isAtProvider && writes.some((write) => timeOf(write) > timeOf(webhook));
  if (!wasClosedBeforeWebhook || hasRecordChangedSince) return undefined;

  const turns = retellRunBetween(failure, endOf(checkout), endOf(webhook));
  const seen = `${turns}. The payment of ${failure.quote(payment.call)} was neither cancelled nor refunded`;
  return advise('seen/paid-late', { seen, service: payment.call.to });
}

const lastRelevantCall = (calls: readonly CallEvent[], failure: FailureContext): CallEvent | undefined =>
  calls.findLast((call) => failure.relevanceOf(call) > RELEVANCE.nothing);

/** A webhook is acknowledged although the last thing that its handler tried has failed. */
export function swallowedErrorPattern(failure: FailureContext): Explanation | undefined {
  if (!failure.isMissingEffect) return undefined;
  for (const origin of failure.origins) {
    const { request } = origin;
    const last = lastRelevantCall(origin.calls, failure);
    const isAcknowledgedWebhook = request?.outcome === 'ok' && isWebhook(request);
    if (!isAcknowledgedWebhook || last === undefined || !isUnclear(last) || failure.changedAnything(last)) continue;
    const seen = `${failure.name(origin)} ${failure.describe(last)}, and acknowledged the event all the same`;
    return { ...advise('seen/swallowed', { seen }), culprits: [request] };
  }
  return undefined;
}

/** A request or a webhook that had succeeded comes again, and is carried out again. Nothing else has gone wrong. */
export function duplicateCarriedOutPattern(failure: FailureContext): Explanation | undefined {
  const { origins, events, affectingWrites: writes, finding } = failure;
  const requests = origins.flatMap(({ request }) => request ?? []);
  const originalOf = (request: CallEvent) =>
    requests.find((each) => timeOf(each) < timeOf(request) && each.outcome === 'ok' && isDuplicate(each, request));
  const duplicate = requests.findLast(originalOf);
  const original = duplicate && originalOf(duplicate);
  if (!hasNoFailureOrDelay(failure) || duplicate === undefined || original === undefined) return undefined;

  /** If the first effect was undone before the duplicate made another, that shows as a leak under a new id, and not as a double. */
  const isMadeAnew = finding.rule === 'SAGA-LEAK' && original.id && duplicate.id && original.id !== duplicate.id;
  if (!failure.isDuplicatedEffect && !isMadeAnew) return undefined;
  const lastWrite = writes.at(-1);
  if (lastWrite !== undefined && failure.originOf(lastWrite).request !== duplicate) return undefined;

  const between = events.slice(events.indexOf(original) + 1, events.indexOf(duplicate));
  const hasRequestBetween = requests.some((each) => between.includes(each) && !isWebhook(each));
  const codeOf = () => {
    if (isWebhook(duplicate)) return 'webhook/twice';
    if (between.some(isCrash)) return 'twice/restart';
    return hasRequestBetween ? 'twice/repeat-late' : 'twice/repeated';
  };
  const turns = retellRunBetween(failure, timeOf(original), endOf(duplicate));
  const seen = `${failure.originOf(duplicate).name}, a repeat of ${failure.originOf(original).name}, was carried out anew: ${turns}`;
  const identity = duplicate.key === null ? 'identifying field (such as the id of the order or refund)' : 'key';
  return { ...advise(codeOf(), { seen, identity }), culprits: repeatedWrites(failure) };
}

/**
 * A request writes a marker, such as a row in a table of idempotency keys, and fails before it has done its work. Its retry finds
 * the marker, takes the work for done, and succeeds.
 */
export function skippedByRetryPattern(failure: FailureContext): Explanation | undefined {
  const { origins, calls, events } = failure;
  if (!failure.isMissingEffect || events.some(isDelay)) return undefined;
  const marker = calls.findLast((call) => failure.changedAnything(call));
  if (marker === undefined || failure.touchesAffectedRecord(marker)) return undefined;

  const firstTry = failure.originOf(marker);
  const retry = origins.find(({ request }) => request?.outcome === 'ok' && isDuplicate(firstTry.request, request));
  const lookup = retry && lastRelevantCall(retry.calls, failure);
  if (retry === undefined || lookup === undefined || firstTry.request?.outcome === 'ok') return undefined;

  /** A read finds the row by returning it, and a conditional insert by changing nothing. */
  const hasFoundRow = isReading(lookup) ? !hasFoundNothing(lookup) : hasFoundNothing(lookup);
  const hasFoundMarker = hasFoundRow && timeOf(lookup) >= timeOf(marker) && shareTable(lookup, marker);
  const hasOtherTrouble = calls.some((call) => isFaultedOrFailed(call) && !firstTry.calls.includes(call));
  if (!hasFoundMarker || hasOtherTrouble) return undefined;

  const markerAndFailures = firstTry.calls.filter((call) => call === marker || isFaultedOrFailed(call));
  const wasKilled = events.slice(events.indexOf(marker), events.indexOf(lookup)).some(isCrash);
  const seen = [
    `${failure.name(firstTry)} ${failure.describeAll(markerAndFailures, firstTry.request)}`,
    ...(wasKilled ? ['the program was killed'] : []),
    `${failure.name(retry)} ${failure.describe(lookup)} and ${failure.describeAll([], retry.request)}`,
  ].join('; then ');
  return { ...advise('seen/sequence', { seen }), culprits: [marker] };
}

/** Without a pattern, the cause retells the run. If its last write has overwritten that of another origin, it begins there. */
export function retellWithoutPattern(failure: FailureContext): Explanation {
  const overwrite = finalOverwrite(failure);
  const seen = overwrite === undefined ? wholeRunText(failure) : textBeginningWith(overwrite, failure);
  return { ...advise('seen/sequence', { seen }), culprits: repeatedWrites(failure) };
}

function wholeRunText(failure: FailureContext): string {
  const { events, finding } = failure;
  const turns = retellRunBetween(failure, 0) || 'the program made no call that shows why';
  const books = events.findLast((event) => event.type === 'note' && event.isBookReading);
  return books?.type === 'note' && !finding.isAtProvider ? `${turns}. After that the program ${books.text}` : turns;
}

/** Returns the last of the finding's writes, if another origin made an earlier one, and no request and no failed call came after it. */
function finalOverwrite(failure: FailureContext): CallEvent | undefined {
  const { affectingWrites: writes, origins, calls, events } = failure;
  const last = writes.at(-1);
  if (last === undefined || events.some(isDelay)) return undefined;
  const origin = failure.originOf(last);
  const hasLaterRequest = origins.some(({ request }) => request !== undefined && timeOf(request) >= timeOf(last));
  const hasLaterTrouble = calls.some((call) => isFaultedOrFailed(call) && timeOf(call) > timeOf(last));
  const followsOtherOrigin = isKnownOrigin(origin) && writes.some((write) => failure.originOf(write) !== origin);
  return followsOtherOrigin && !hasLaterRequest && !hasLaterTrouble ? last : undefined;
}

/** Returns a text like "cancel ran … after it had read …. Before that, pay ran …". */
function textBeginningWith(write: CallEvent, failure: FailureContext): string {
  const { calls } = failure;
  const origin = failure.originOf(write);
  const ownCalls = origin.calls.filter((call) => timeOf(call) <= timeOf(write) && !failure.isIdleBackgroundCall(call));
  const read = ownCalls.findLast(isReading);
  /** "Before that" ends where this origin last took over from another, or went on after time had passed. */
  const followsOtherOrigin = (call: CallEvent, index: number) => calls[calls.indexOf(call) - 1] !== ownCalls[index - 1];
  const followsWait = (call: CallEvent, index: number): boolean => {
    const previous = ownCalls[index - 1] ?? call;
    const isBetween = (step: Event): boolean => timeOf(previous) < timeOf(step) && timeOf(step) < sentAt(call);
    return failure.events.filter(isClockStep).some(isBetween);
  };
  const takeover =
    ownCalls.findLast((call, index) => followsOtherOrigin(call, index) || followsWait(call, index)) ?? write;
  const before = retellRunBetween(failure, 0, sentAt(takeover));
  const afterRead = read === undefined ? '' : ` after it had ${failure.describe(read, 'run')}`;
  return `${failure.name(origin)} ${failure.describe(write)}${afterRead}. Before that, ${before}`;
}
