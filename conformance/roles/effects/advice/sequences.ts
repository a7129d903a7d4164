/** Causes that lie in what the program did one step after another. All but `inSequence` return undefined unless they see their pattern. */
import { type CallEvent, callsIn, isCrash, isUnclear, isWebhook, PROGRAM } from '../history/events.ts';
import { hasFoundNothing, shareTable } from '../history/statements.ts';
import { endOf, isDelay, sentAt, timeOf } from '../history/time.ts';
import { undoes } from './evidence.ts';
import { type FailureContext, isAttributed, isReading, isTroubled, WEIGHT } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { isDuplicate, isUndisturbed, repeatedWrites } from './patterns.ts';
import { advise } from './reasons.ts';
import { describeTurns } from './turns.ts';

/** The webhook of a payment comes after another request or a job has closed its order, and the money stays. */
export function paidLate(failure: FailureContext): Explanation | undefined {
  const { events, calls, finding, writes } = failure;
  const payment = events
    .filter((event) => event.type === 'late')
    .find(({ call, changes }) => call.isPage && changes.some(({ to }) => to === 'stands'));
  if (payment === undefined || payment.call.effect !== finding.effect || failure.isDouble) return undefined;
  if (events.some(isCrash) || calls.some((call) => undoes(call) || isTroubled(call))) return undefined;

  const requests = callsIn(events).filter(({ to, subject }) => to === PROGRAM && subject === payment.call.subject);
  const webhook = requests.find((request) => isWebhook(request) && timeOf(request) > timeOf(payment));
  const checkout = failure.laneOf(payment.call).request;
  if (webhook === undefined || checkout === undefined) return undefined;

  const otherRequests = requests.filter(
    (each) => each.outcome === 'ok' && !isWebhook(each) && each.effect !== checkout.effect,
  );
  const closings = [...otherRequests, ...writes.filter((write) => failure.laneOf(write).request === undefined)];
  const isBetween = (call: CallEvent) => timeOf(call) > endOf(checkout) && endOf(call) < timeOf(webhook);
  const hasRecordChangedSince = !finding.isAtProvider && writes.some((write) => timeOf(write) > timeOf(webhook));
  if (closings.length === 0 || !closings.every(isBetween) || hasRecordChangedSince) return undefined;

  const turns = describeTurns(failure, endOf(checkout), endOf(webhook));
  const seen = `${turns}. The payment of ${failure.quote(payment.call)} was neither cancelled nor refunded`;
  return advise('seen/paid-late', { seen, service: payment.call.to });
}

const lastTellingCall = (calls: readonly CallEvent[], failure: FailureContext): CallEvent | undefined =>
  calls.findLast((call) => failure.weightOf(call) > WEIGHT.nothing);

/** A webhook is acknowledged although the last thing that its handler tried has failed. */
export function swallowedError(failure: FailureContext): Explanation | undefined {
  if (!failure.isMissing) return undefined;
  for (const lane of failure.lanes) {
    const { request } = lane;
    const last = lastTellingCall(lane.calls, failure);
    const isAcknowledgedWebhook = request?.outcome === 'ok' && isWebhook(request);
    if (!isAcknowledgedWebhook || last === undefined || !isUnclear(last) || failure.hasChanged(last)) continue;
    const seen = `${failure.name(lane)} ${failure.describe(last)}, and acknowledged the event all the same`;
    return { ...advise('seen/swallowed', { seen }), culprits: [request] };
  }
  return undefined;
}

/** A request or a webhook that had succeeded comes again, and is carried out again. Nothing else has gone wrong. */
export function duplicateCarriedOut(failure: FailureContext): Explanation | undefined {
  const { lanes, events, writes, finding } = failure;
  const requests = lanes.flatMap(({ request }) => request ?? []);
  const originalOf = (request: CallEvent) =>
    requests.find((each) => timeOf(each) < timeOf(request) && each.outcome === 'ok' && isDuplicate(each, request));
  const duplicate = requests.findLast(originalOf);
  const original = duplicate && originalOf(duplicate);
  if (!isUndisturbed(failure) || duplicate === undefined || original === undefined) return undefined;

  /** After an undo, a second effect is the only one that is left. */
  const isMadeAnew = finding.rule === 'SAGA-LEAK' && original.id && duplicate.id && original.id !== duplicate.id;
  const lastWrite = writes.at(-1);
  const isLastWriteOfOther = lastWrite !== undefined && failure.laneOf(lastWrite).request !== duplicate;
  if (!(failure.isDouble || isMadeAnew) || isLastWriteOfOther) return undefined;

  const between = events.slice(events.indexOf(original) + 1, events.indexOf(duplicate));
  const codeOf = () => {
    if (isWebhook(duplicate)) return 'webhook/twice';
    if (between.some(isCrash)) return 'twice/restart';
    return requests.some((each) => between.includes(each) && !isWebhook(each)) ? 'twice/repeat-late' : 'twice/repeated';
  };
  const turns = describeTurns(failure, timeOf(original), endOf(duplicate));
  const seen = `${failure.laneOf(duplicate).name}, a repeat of ${failure.laneOf(original).name}, was carried out anew: ${turns}`;
  const identity = duplicate.key === null ? 'identifying field (such as the id of the order or refund)' : 'key';
  return { ...advise(codeOf(), { seen, identity }), culprits: repeatedWrites(failure) };
}

/** A try that failed has left a row outside the harmed record. Its retry finds that row, does nothing, and succeeds. */
export function skippedByRetry(failure: FailureContext): Explanation | undefined {
  const { lanes, calls, events } = failure;
  const marker = calls.findLast((call) => failure.hasChanged(call));
  if (!failure.isMissing || marker === undefined || failure.touchesHarmed(marker) || events.some(isDelay))
    return undefined;

  const firstTry = failure.laneOf(marker);
  const retry = lanes.find(({ request }) => request?.outcome === 'ok' && isDuplicate(firstTry.request, request));
  const look = retry && lastTellingCall(retry.calls, failure);
  if (retry === undefined || look === undefined || firstTry.request?.outcome === 'ok') return undefined;

  /** A read finds the row by returning it, and a conditional insert by changing nothing. */
  const hasFoundMarker =
    timeOf(look) >= timeOf(marker) && shareTable(look, marker) && isReading(look) !== hasFoundNothing(look);
  const hasOtherTrouble = calls.some((call) => isTroubled(call) && !firstTry.calls.includes(call));
  if (!hasFoundMarker || hasOtherTrouble) return undefined;

  const tried = failure.describeAll(
    firstTry.calls.filter((call) => call === marker || isTroubled(call)),
    firstTry.request,
  );
  const wasKilled = events.slice(events.indexOf(marker), events.indexOf(look)).some(isCrash);
  const seen = [
    `${failure.name(firstTry)} ${tried}`,
    ...(wasKilled ? ['the program was killed'] : []),
    `${failure.name(retry)} ${failure.describe(look)} and ${failure.describeAll([], retry.request)}`,
  ].join('; then ');
  return { ...advise('seen/sequence', { seen }), culprits: [marker] };
}

/** Without a pattern, the cause retells the run. It begins with the last write, if that has overruled another lane's. */
export function inSequence(failure: FailureContext): Explanation {
  const { events, finding } = failure;
  const overruling = overrulingWrite(failure);
  const books = events.findLast((event) => event.type === 'note' && event.isBookReading);
  const inTheEnd = books?.type === 'note' && !finding.isAtProvider ? `. After that the program ${books.text}` : '';
  const seen =
    overruling === undefined
      ? `${describeTurns(failure, 0) || 'the program made no call that shows why'}${inTheEnd}`
      : beginningWith(overruling, failure);
  return { ...advise('seen/sequence', { seen }), culprits: repeatedWrites(failure) };
}

/** The last write of what is harmed, if another lane wrote there earlier, and no request and no failure came after it. */
function overrulingWrite(failure: FailureContext): CallEvent | undefined {
  const { writes, lanes, calls, events } = failure;
  const last = writes.at(-1);
  if (last === undefined || events.some(isDelay)) return undefined;
  const lane = failure.laneOf(last);
  const hasLaterRequest = lanes.some(({ request }) => request !== undefined && timeOf(request) >= timeOf(last));
  const hasLaterTrouble = calls.some((call) => isTroubled(call) && timeOf(call) > timeOf(last));
  const followsOtherLane = isAttributed(lane) && writes.some((write) => failure.laneOf(write) !== lane);
  return followsOtherLane && !hasLaterRequest && !hasLaterTrouble ? last : undefined;
}

function beginningWith(write: CallEvent, failure: FailureContext): string {
  const { calls } = failure;
  const lane = failure.laneOf(write);
  const own = lane.calls.filter((call) => timeOf(call) <= timeOf(write) && !failure.isPoll(call));
  const read = own.findLast(isReading);
  /** The first of the lane's last calls between which no other lane has made one. */
  const turnStart = own.findLast((call, index) => calls[calls.indexOf(call) - 1] !== own[index - 1]) ?? write;
  const before = describeTurns(failure, 0, sentAt(turnStart));
  const afterRead = read === undefined ? '' : ` after it had ${failure.describe(read, 'run')}`;
  return `${failure.name(lane)} ${failure.describe(write)}${afterRead}. Before that, ${before}`;
}
