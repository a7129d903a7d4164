/** The events as which messages reach their receivers. */
import { MachineRefused } from '../machine/machine-refused.ts';
import type { EventObject } from '../machine/setup.ts';
import type { Message } from '../outputs.ts';
import { dataText, NotData } from '../system/data.ts';
import { firstAttemptOf } from './retries.ts';

/** The child's event for a message. Whether the child accepts the act is decided at delivery. */
export function heardByChild(message: Message): EventObject {
  return message.type === 'ATTEMPT' || message.type === 'COMPENSATE'
    ? ({ ...message, act: 'accepted' } as unknown as EventObject)
    : message;
}

/** Equal messages, and only those, have equal text. `eventKey` is for people, and shows 1 like "1". */
export function messageText(message: EventObject): string {
  try {
    return dataText(message);
  } catch (error) {
    if (!(error instanceof NotData)) throw error;
    throw new MachineRefused(`the message "${message.type}" holds ${error.message}, which is no data`);
  }
}

/** The event for an attempt or a compensation that the child refuses. */
export const refusalOf = (accepted: EventObject): EventObject =>
  ({ ...firstAttemptOf(accepted), act: 'refused' }) as EventObject;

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
