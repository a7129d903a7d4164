/** The fields of messages that the engines leave out on the way. A guard that reads one would be checked on other data than it gets in reality. */
import type { DroppedField } from '../machine/handler-remarks.ts';
import { type EventObject, eventKey } from '../machine/setup.ts';
import type { MachineKind } from './machines.ts';
import { isRetry } from './retries.ts';

const VOTE = 'VOTE.';
/** The child decides at delivery whether it accepts these, and it sees `retry` only if it does. */
const DECIDED_AT_DELIVERY: readonly string[] = ['PREPARE', 'ATTEMPT', 'COMPENSATE'];

function ofLeg(event: EventObject): readonly DroppedField[] {
  const lacking = (field: string, value: string): DroppedField => ({
    field,
    sent: { ...event, [field]: value },
    delivered: [event],
  });
  if (event.type.startsWith(VOTE)) return [lacking('vote', event.type.slice(VOTE.length))];
  return event.type === 'PREPARE_FAILED' && !('reason' in event) ? [lacking('reason', 'LOG_UNREACHABLE')] : [];
}

function ofChild(event: EventObject, alphabet: readonly EventObject[]): readonly DroppedField[] {
  const sent = { ...event, retry: true };
  if (!DECIDED_AT_DELIVERY.includes(event.type) || alphabet.some((each) => eventKey(each) === eventKey(sent)))
    return [];
  const retries = alphabet.filter((each) => each.type === event.type && isRetry(each));
  return [{ field: 'retry', sent, delivered: [event, ...retries] }];
}

export function droppedFieldsOf(kind: MachineKind, alphabet: readonly EventObject[]): readonly DroppedField[] {
  if (kind === 'leg') return alphabet.flatMap(ofLeg);
  return kind === 'child' ? alphabet.flatMap((event) => ofChild(event, alphabet)) : [];
}
