/**
 * Answers questions about the recorded messages between the user's services, stores and brokers: which service made a call, and what it wrote while
 * it handled a message. An *edge* is a pair of caller and callee, written `orders>wallet`. A call's `sort` says what kind of message it is: `read`
 * or `call` between services, and `publish`, `deliver` or `ack` at a broker.
 */
import * as z from 'zod';
import { isBroker, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { isCallByProgram } from './calls.ts';
import { contentFingerprintOf } from './content.ts';
import type { CallOrigin } from './origins.ts';
import { edgeAt } from './points.ts';
import { hasFoundNothing, hasWritten, quotedWithStates, shareTable } from './statements.ts';
import { sentAt, timeOf } from './time.ts';

/**
 * Whether the program's work passes from one instance (a replica of a service) to another. A trace then groups the calls by instance, and not by
 * request.
 */
export const hasSeveralServices = ({ ownServices, installed }: Spec): boolean =>
  installed.some(isBroker) ||
  ownServices.filter(({ kind }) => kind !== 'worker').length > 1 ||
  ownServices[0].replicas > 1;

/** Gives each call the instance that made it as its origin. A request from outside gets the instance that received it. */
export function originsByInstance(events: readonly Event[]): ReadonlyMap<CallEvent, CallOrigin> {
  const byName = new Map<string, CallOrigin>();
  const origins = new Map<CallEvent, CallOrigin>();
  for (const call of callsIn(events)) {
    const name = isCallByProgram(call) ? call.from : (call.receiver ?? PROGRAM);
    const origin = byName.get(name) ?? { name, calls: [] };
    byName.set(name, origin);
    if (isCallByProgram(call)) origin.calls.push(call);
    origins.set(call, origin);
  }
  return origins;
}

/** Returns the service that sent the call. For a delivery from a broker, it returns the consumer. */
export function senderOf({ place = '', from, sort }: CallEvent): string {
  const [caller = from, callee = from] = edgeAt(place)?.split('>') ?? [];
  return sort === 'deliver' ? callee : caller;
}

/** Whether the call is a statement that changed something, as far as its response tells, or a publication that reached its broker and is no heartbeat. */
export function isLastingWrite(call: CallEvent, events: readonly Event[]): boolean {
  if (call.sort === 'publish') return call.fault !== 'request-lost' && call.isRoutine !== true;
  return hasWritten(call, events) && !hasFoundNothing(call);
}

/** Whether two calls are tries of one message. The route is not enough to tell, since a step and its compensation may share one. */
export const areTriesOfOneMessage = (one: CallEvent, other: CallEvent): boolean =>
  one.place === other.place && contentFingerprintOf(one.fields) === contentFingerprintOf(other.fields);

/**
 * Returns the writes that a query to the service or store `place` can show: its own, and those to a table that it uses. A gateway has no such
 * writes, and may show any.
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

/** Returns a name that is the same in every run, such as `wallet's "SET ?" at wallet-db`. */
export const nameOfWrite = (call: CallEvent): string =>
  `${possessiveOf(senderOf(call))} ${quotedWithStates(call)} at ${call.to}`;

/** The search keeps these facts of each write for which `isLastingWrite` holds. */
export const lastingWriteSchema = z.object({ name: z.string(), sender: z.string(), isPublication: z.boolean() });
export type LastingWrite = z.infer<typeof lastingWriteSchema>;

export const lastingWriteOf = (call: CallEvent): LastingWrite => ({
  name: nameOfWrite(call),
  sender: senderOf(call),
  isPublication: call.sort === 'publish',
});

/**
 * Returns the lasting writes that the receiver of this call or delivery made while it handled it. They are those up to its response, or else up to
 * the next message at the same place.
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
