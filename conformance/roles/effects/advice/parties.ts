/** The cause that `diagnosis.ts` gives speaks only of calls. These functions add which part of the program made them. */
import type { CallEvent } from '../history/events.ts';
import { isOutsideRequests, openRequests } from '../history/lanes.ts';
import { shareTable } from '../history/statements.ts';
import { sentAt, timeOf } from '../history/time.ts';
import { type FailureContext, isAttributed, isReading, isTroubled } from './failure-context.ts';

/** If a write belongs to no lane because several requests were open, the cause names those. */
export function causeWithConcurrentRequests(failure: FailureContext): string {
  const { cause } = failure.finding;
  const unattributed = failure.writes.findLast((call) => !isAttributed(failure.laneOf(call)));
  const open = unattributed === undefined ? [] : openRequests(failure.events, sentAt(unattributed));
  const names = open.map((request) => failure.laneOf(request).name);
  return names.length < 2 ? cause : `${names.join(' and ')} were at work at the same time: ${cause}`;
}

/** Adds who made the call that failed, and what that request wrote to the harmed record before or after it. */
export function causeWithCaller(failure: FailureContext): string {
  const { cause, reason } = failure.finding;
  const failedTries = failure.calls.filter(
    (call) => call.label === reason.facts.call && isTroubled(call) && failure.mayBeForHarmedOrder(call),
  );
  const lanes = [...new Set(failedTries.map((call) => failure.laneOf(call)))];
  const [lastTry, lastLane] = [failedTries.at(-1), lanes.at(-1)];
  if (lastTry === undefined || lastLane === undefined || !lanes.every(isAttributed)) return cause;

  const isBooking = (call: CallEvent) => failure.touchesHarmed(call) && failure.hasChanged(call);
  const bookings = lastLane.request === undefined ? [] : lastLane.calls.filter(isBooking);
  const laterBooking = bookings.find((call) => timeOf(call) > timeOf(lastTry));
  const booking = laterBooking ?? bookings.at(-1);
  const writer = lanes.length > 1 ? lastLane.name : 'it';
  const written = booking
    ? `. ${laterBooking ? 'After' : 'Before'} that call ${writer} ${failure.describe(booking)}`
    : '';
  const callers =
    lanes.length > 2
      ? `${failure.name(lastLane)} and before it`
      : lanes.map((lane) => failure.name(lane)).join(' and ');
  return `in ${callers}, ${cause}${written}`;
}

/** If a worker has sent what it read from a table, such as an outbox: a sentence on the requests that had added rows there. */
export function whoFilledOutbox(failure: FailureContext): string {
  const sent = failure.writes.at(-1);
  if (sent === undefined || !isOutsideRequests(failure.laneOf(sent))) return '';
  const read = failure.laneOf(sent).calls.findLast((call) => isReading(call) && timeOf(call) < timeOf(sent));
  if (read === undefined) return '';
  const inserts = failure.calls
    .filter((call) => /^insert/i.test(call.label) && shareTable(call, read) && failure.hasChanged(call))
    .filter((call) => failure.laneOf(call).request !== undefined && timeOf(failure.commitOf(call)) < timeOf(read));
  if (inserts.length < 2) return '';
  const lastTwo = inserts.slice(-2).map((call) => `${failure.name(failure.laneOf(call))} ${failure.describe(call)}`);
  return `. It ${failure.describe(read)} after ${lastTwo.join(' and ')}`;
}
