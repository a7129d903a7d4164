/**
 * Corrects the log's reply after a lying coordinator has written to the log (an event `ROGUE.*`, AMB-05). Such a write
 * takes the place of the head's regular access, and the reply `CAS.won` names no value. Suppose that the head waits for
 * its write of COMMIT while the lie writes ABORT. The head would take `CAS.won` for its own success, and its legs would
 * attach evidence that the log has never signed (AMB-01). So the head gets `CAS.refused.ABORT` instead. The trace shows
 * the log's real reply.
 */
import type { EventObject } from '../machine/setup.ts';
import type { LogAccess, LogReply } from '../outputs.ts';

/** A read or write of the log whose reply a party is waiting for. */
export type AwaitedAccess = LogAccess & { readonly isLie?: true };

export const isRogueEvent = ({ type }: EventObject): boolean => type.startsWith('ROGUE.');

/** Returns the access that a party starts in its reaction to `event`, marked if that event is a lie. */
export const accessStartedOn = (event: EventObject, access: LogAccess): AwaitedAccess =>
  isRogueEvent(event) ? { ...access, isLie: true } : access;

/** Removes the field `isLie` from an access whose reply nobody waits for any more, since that field then has no effect. */
export const withoutLieMark = ({ isLie: _, ...access }: AwaitedAccess): LogAccess => access;

/** The event that the caller's machine gets for the log's reply. */
export const replyEventFor = (access: AwaitedAccess, reply: LogReply): LogReply =>
  access.isLie === true && access.operation === 'cas' && reply === 'CAS.won' ? `CAS.refused.${access.value}` : reply;
