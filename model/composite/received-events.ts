/** Converts a message, as its sender has made it, into the event that the receiver's machine gets. */
import { MachineRefused } from '../machine/machine-refused.ts';
import type { EventObject } from '../machine/setup.ts';
import type { CompositeMessage } from '../outputs.ts';
import { dataText, NotData } from '../system/data.ts';
import { withoutRetryFlag } from './retries.ts';

/**
 * The child's event for a message. ATTEMPT and COMPENSATE ask for an effect that the sink may refuse, so their events
 * say in `act` whether it does. This is the accepted form, and an engine that injects a refusal uses `refusedFormOfEvent`.
 * PREPARE has such a field too, but the engines build its event themselves, with the result of verifying the handle.
 */
export function childEventOf(message: CompositeMessage): EventObject {
  return message.type === 'ATTEMPT' || message.type === 'COMPENSATE'
    ? ({ ...message, act: 'accepted' } as unknown as EventObject)
    : message;
}

/** A text that is equal for equal messages, and only for those. `eventKey` is not, since it shows 1 like "1". */
export function messageText(message: EventObject): string {
  try {
    return dataText(message);
  } catch (error) {
    if (!(error instanceof NotData)) throw error;
    throw new MachineRefused(`the message "${message.type}" holds ${error.message}, which is no data`);
  }
}

/** The refused form of an accepted ATTEMPT or COMPENSATE. `withoutRetryFlag` removes its field `retry`. */
export const refusedFormOfEvent = (accepted: EventObject): EventObject =>
  ({ ...withoutRetryFlag(accepted), act: 'refused' }) as EventObject;

/** The leg's event for a child's message. A vote is part of the event's name, as in `VOTE.PREPARED`. */
export function legEventOfMessage(message: CompositeMessage): EventObject {
  if (message.type === 'VOTE') {
    const { vote, ...rest } = message;
    return { ...rest, type: `VOTE.${vote}` };
  }
  if (message.type !== 'PREPARE_FAILED' || message.reason !== 'LOG_UNREACHABLE') return message;
  // This is the only built-in reason, so the leg's event does without it. A reason that a draft file adds is kept.
  const { reason: _, ...rest } = message;
  return rest;
}
