/**
 * The cause that `diagnosis.ts` gives speaks only of calls. `why-seen.ts` uses these functions to add the origin of the calls, which is the part of the program
 * that made them. Each returns the text of a cause, or a sentence to append to one.
 */
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { type CallOrigin, isOutsideRequests, openRequests } from '../history/origins.ts';
import { shareTable } from '../history/statements.ts';
import { sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, isFaultedOrFailed, isKnownOrigin, isReading } from './failure-context.ts';

/** If the origin of a write is unknown because several requests were open, returns "pay#1 and pay#2 were at work at the same time: CAUSE". */
export function causeWithConcurrentRequests(failure: FailureContext): string {
  const { cause } = failure.finding;
  const unattributed = failure.affectingWrites.findLast((call) => !isKnownOrigin(failure.originOf(call)));
  const open = unattributed === undefined ? [] : openRequests(failure.events, sentAt(unattributed));
  const names = open.map((request) => failure.originOf(request).name);
  return names.length < 2 ? cause : `${names.join(' and ')} were at work at the same time: ${cause}`;
}

/** Adds who made the call that failed, and what that request wrote: "in pay, CAUSE. After that call it ran "UPDATE orders …"". */
export function causeWithCaller(failure: FailureContext): string {
  const { cause, reason } = failure.finding;
  const failedTries = failure.calls.filter(
    (call) => call.label === reason.facts.call && isFaultedOrFailed(call) && failure.mayBeForAffectedOrder(call),
  );
  const origins = [...new Set(failedTries.map((call) => failure.originOf(call)))];
  const [lastTry, lastOrigin] = [failedTries.at(-1), origins.at(-1)];
  if (lastTry === undefined || lastOrigin === undefined || !origins.every(isKnownOrigin)) return cause;

  const written = writeAround(lastTry, lastOrigin, origins.length > 1 ? lastOrigin.name : 'it', failure);
  const callers =
    origins.length > 2
      ? `${failure.name(lastOrigin)} and before it`
      : origins.map((origin) => failure.name(origin)).join(' and ');
  return `in ${callers}, ${cause}${written}`;
}

/** Returns a sentence on the request's first write to the affected record after the failed call, or else its last one before. It may be empty. */
function writeAround(failedCall: CallEvent, origin: CallOrigin, writerName: string, failure: FailureContext): string {
  if (origin.request === undefined) return '';
  const writes = origin.calls.filter((call) => failure.touchesAffectedRecord(call) && failure.changedAnything(call));
  const laterWrite = writes.find((call) => timeOf(call) > timeOf(failedCall));
  const write = laterWrite ?? writes.at(-1);
  if (write === undefined) return '';
  return `. ${laterWrite ? 'After' : 'Before'} that call ${writerName} ${failure.describe(write)}`;
}

/**
 * A worker that sends whatever it finds in a table, such as an outbox, doubles an effect if two requests have each inserted a row.
 * If that has happened, this returns a sentence that names those requests. Otherwise it is empty.
 */
export function outboxWritersText(failure: FailureContext): string {
  const sent = failure.affectingWrites.at(-1);
  if (sent === undefined || !isOutsideRequests(failure.originOf(sent))) return '';
  const read = failure.originOf(sent).calls.findLast((call) => isReading(call) && timeOf(call) < timeOf(sent));
  if (read === undefined) return '';
  const addsRowToOutbox = (call: CallEvent) =>
    /^insert/i.test(call.label) && shareTable(call, read) && failure.changedAnything(call);
  const isOfEarlierRequest = (call: CallEvent) =>
    failure.originOf(call).request !== undefined && timeOf(failure.commitOf(call)) < timeOf(read);
  const inserts = failure.calls.filter((call) => addsRowToOutbox(call) && isOfEarlierRequest(call));
  if (inserts.length < 2) return '';
  const lastTwo = inserts.slice(-2).map((call) => `${failure.name(failure.originOf(call))} ${failure.describe(call)}`);
  return `. It ${failure.describe(read)} after ${lastTwo.join(' and ')}`;
}
