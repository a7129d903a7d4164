/** A rule's own cause speaks of calls. These add who made them, and the writes that belong to them. */
import { type CallEvent, PROGRAM } from '../verdict/events.ts';
import { BACKGROUND, type Lane, openRequests, sentAt, timeOf } from '../verdict/lanes.ts';
import { isReading, isTroubled, type Scene } from './scene.ts';

export const shares = (a: CallEvent, b: CallEvent): boolean =>
  a.access?.tables.some((table) => b.access?.tables.includes(table)) === true;

export const isKnown = ({ name }: Lane): boolean => name !== PROGRAM;

/** Calls of requests that run side by side belong to no lane. */
export function withRacers(scene: Scene): string {
  const unowned = scene.writes.findLast((call) => !isKnown(scene.laneOf(call)));
  const names = (unowned ? openRequests(scene.events, sentAt(unowned)) : []).map((each) => scene.laneOf(each).name);
  return names.length < 2
    ? scene.harm.cause
    : `${names.join(' and ')} were at work at the same time: ${scene.harm.cause}`;
}

/** Who made the call that failed, and what it wrote next. */
export function withCaller(scene: Scene): string {
  const { cause, reason } = scene.harm;
  const failed = scene.calls.filter(
    (call) => call.label === reason.facts.call && isTroubled(call) && scene.isForHarmed(call),
  );
  const lanes = [...new Set(failed.map((call) => scene.laneOf(call)))];
  const [last, lane] = [failed.at(-1), lanes.at(-1)];
  if (!last || !lane || !lanes.every(isKnown)) return cause;
  const bookings =
    lane.request === undefined ? [] : lane.calls.filter((call) => scene.isOnHarmed(call) && scene.hasChanged(call));
  const later = bookings.find((call) => timeOf(call) > timeOf(last));
  const booked = later ?? bookings.at(-1);
  const then = booked
    ? `. ${later ? 'After' : 'Before'} that call ${lanes.length > 1 ? lane.name : 'it'} ${scene.deed(booked)}`
    : '';
  const who =
    lanes.length > 2 ? `${scene.name(lane)} and before it` : lanes.map((each) => scene.name(each)).join(' and ');
  return `in ${who}, ${cause}${then}`;
}

/** A worker has sent what it read from a table, such as an outbox: the requests that had added rows there. Empty otherwise. */
export function producers(scene: Scene): string {
  const sent = scene.writes.at(-1);
  if (sent === undefined || scene.laneOf(sent).name !== BACKGROUND) return '';
  const read = scene.laneOf(sent).calls.findLast((call) => isReading(call) && timeOf(call) < timeOf(sent));
  if (read === undefined) return '';
  const added = scene.calls
    .filter((call) => /^insert/i.test(call.label) && shares(call, read) && scene.hasChanged(call))
    .filter((call) => scene.laneOf(call).request !== undefined && timeOf(scene.commitOf(call)) < timeOf(read));
  if (added.length < 2) return '';
  const told = added.slice(-2).map((call) => `${scene.name(scene.laneOf(call))} ${scene.deed(call)}`);
  return `. It ${scene.deed(read)} after ${told.join(' and ')}`;
}
