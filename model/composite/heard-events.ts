/** The events as which messages reach their receivers. */
import type { EventObject } from '../machine/setup.ts';
import type { Message } from '../outputs.ts';

/** The child's event for a message. Whether the child accepts the act is decided at delivery. */
export function heardByChild(message: Message): EventObject {
  return message.type === 'ATTEMPT' || message.type === 'COMPENSATE'
    ? ({ ...message, act: 'accepted' } as unknown as EventObject)
    : message;
}

/** The leg's event for a child's message. A vote is part of the event's name, as in `VOTE.PREPARED`. */
export function legEvent(message: Message): EventObject {
  if (message.type === 'VOTE') {
    const { vote, ...rest } = message;
    return { ...rest, type: `VOTE.${vote}` };
  }
  if (message.type !== 'PREPARE_FAILED' || message.reason !== 'LOG_UNREACHABLE') return message;
  const { reason: _, ...rest } = message;
  return rest;
}
