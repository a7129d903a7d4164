/**
 * Lists the fields that a sender puts into a message, but that the engines do not deliver. For example, a child sends
 * `{ type: 'VOTE', vote: 'PREPARED' }`, and its leg gets `{ type: 'VOTE.PREPARED' }`. A guard of a draft file that
 * reads `event.vote` would be checked on other data than it gets in production, so its author has to be told.
 *
 * Each entry has the `field`, the event as it would be with that field (`sent`), and the events that may be `delivered`
 * in its place.
 */
import type { DroppedField } from '../machine/handler-checks.ts';
import { type EventObject, eventKey } from '../machine/setup.ts';
import type { MachineKind } from './machines.ts';
import { isRetry } from './retries.ts';

const VOTE_PREFIX = 'VOTE.';

/**
 * When an engine delivers one of these messages, it chooses whether the child accepts the act. It passes `retry` on
 * only together with an acceptance.
 */
const MAY_BE_REFUSED: readonly string[] = ['PREPARE', 'ATTEMPT', 'COMPENSATE'];

/** A leg gets a vote as part of the event's name, and a failed prepare without its only built-in reason. */
function droppedForLeg(event: EventObject): readonly DroppedField[] {
  const lacking = (field: string, value: string): DroppedField => ({
    field,
    sent: { ...event, [field]: value },
    delivered: [event],
  });
  if (event.type.startsWith(VOTE_PREFIX)) return [lacking('vote', event.type.slice(VOTE_PREFIX.length))];
  return event.type === 'PREPARE_FAILED' && !('reason' in event) ? [lacking('reason', 'LOG_UNREACHABLE')] : [];
}

/** An event loses `retry` if the child's alphabet has no form of it with that field. */
function droppedForChild(event: EventObject, alphabet: readonly EventObject[]): readonly DroppedField[] {
  if (!MAY_BE_REFUSED.includes(event.type)) return [];
  const sent = { ...event, retry: true };
  const isDeliveredAsSent = alphabet.some((each) => eventKey(each) === eventKey(sent));
  if (isDeliveredAsSent) return [];
  const retries = alphabet.filter((each) => each.type === event.type && isRetry(each));
  return [{ field: 'retry', sent, delivered: [event, ...retries] }];
}

export function droppedFieldsOf(kind: MachineKind, alphabet: readonly EventObject[]): readonly DroppedField[] {
  if (kind === 'leg') return alphabet.flatMap(droppedForLeg);
  return kind === 'child' ? alphabet.flatMap((event) => droppedForChild(event, alphabet)) : [];
}
