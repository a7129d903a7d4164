/** What a history shows of the edges of a system: which service made a call, and what it did while it handled a message. */
import * as z from 'zod';
import { isBroker, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { isOwnCall } from './calls.ts';
import { meaningOf } from './content.ts';
import type { Lane } from './lanes.ts';
import { edgeAt } from './points.ts';
import { hasFoundNothing, hasWritten, quotedWithStates, shareTable } from './statements.ts';
import { sentAt, timeOf } from './time.ts';

/** Its work passes from one instance to another. A trace then has a lane for each instance, and not for each request. */
export const hasSeveralServices = ({ ownServices, installed }: Spec): boolean =>
  installed.some(isBroker) ||
  ownServices.filter(({ kind }) => kind !== 'worker').length > 1 ||
  ownServices[0].replicas > 1;

export function lanesByInstance(events: readonly Event[]): ReadonlyMap<CallEvent, Lane> {
  const byName = new Map<string, Lane>();
  const lanes = new Map<CallEvent, Lane>();
  for (const call of callsIn(events)) {
    const name = isOwnCall(call) ? call.from : (call.receiver ?? PROGRAM);
    const lane = byName.get(name) ?? { name, calls: [] };
    byName.set(name, lane);
    if (isOwnCall(call)) lane.calls.push(call);
    lanes.set(call, lane);
  }
  return lanes;
}

/** The service whose instance has sent it, or has asked for the delivery. */
export function senderOf({ place = '', from, sort }: CallEvent): string {
  const [caller = from, callee = from] = edgeAt(place)?.split('>') ?? [];
  return sort === 'deliver' ? callee : caller;
}

/** A statement that has changed something, as far as its response tells, or a publication that has reached its broker. */
export function isLastingWrite(call: CallEvent, events: readonly Event[]): boolean {
  if (call.sort === 'publish') return call.fault !== 'request-lost' && call.isRoutine !== true;
  return hasWritten(call, events) && !hasFoundNothing(call);
}

/** Two tries of one message. A step and its compensation may take the same route, and are none. */
export const saySame = (one: CallEvent, other: CallEvent): boolean =>
  one.place === other.place && meaningOf(one.fields) === meaningOf(other.fields);

/**
 * The writes that a query to this service or store can show: its own, and those to a table that it uses. A gateway has none, and may
 * show any.
 */
export function writesShownAt(
  place: string,
  writes: readonly CallEvent[],
  events: readonly Event[],
): readonly CallEvent[] {
  const statements = callsIn(events).filter((call) => call.isStatement && [senderOf(call), call.to].includes(place));
  const shown = writes.filter((write) => statements.some((each) => each === write || shareTable(each, write)));
  return shown.length === 0 ? writes : shown;
}

const possessiveOf = (name: string): string => (name.endsWith('s') ? `${name}'` : `${name}'s`);

/** The same in every run: `wallet's "SET ?" at wallet-db`. */
export const nameOfWrite = (call: CallEvent): string =>
  `${possessiveOf(senderOf(call))} ${quotedWithStates(call)} at ${call.to}`;

/** What the search keeps of such a write. */
export const lastingWriteSchema = z.object({ name: z.string(), sender: z.string(), isPublication: z.boolean() });
export type LastingWrite = z.infer<typeof lastingWriteSchema>;

export const lastingWriteOf = (call: CallEvent): LastingWrite => ({
  name: nameOfWrite(call),
  sender: senderOf(call),
  isPublication: call.sort === 'publish',
});

/**
 * The lasting writes of the instance that has got this call or delivery. They are those up to its response, or else up to the next
 * message of its kind.
 */
export function writesFor(message: CallEvent, events: readonly Event[]): readonly CallEvent[] {
  const calls = callsIn(events);
  const handler = message.sort === 'deliver' ? message.from : message.receiver;
  const arrival = events.find((event) => event.type === 'late' && event.call === message) ?? message;
  const next = calls.find((call) => call.place === message.place && timeOf(call) > timeOf(arrival));
  const respondedAt = message.sort === 'deliver' ? undefined : message.doneAt;
  const endsAt = respondedAt ?? (next === undefined ? Infinity : timeOf(next));
  return calls.filter(
    (call) =>
      call.from === handler && sentAt(call) > timeOf(arrival) && sentAt(call) < endsAt && isLastingWrite(call, events),
  );
}
