/**
 * What the coordinator's head hears after a lie in which it writes to the log (AMB-05). Such a write takes the place of
 * the head's own access, and the reply `CAS.won` names no value. A head that waits for its own write would take that
 * reply for the success of the other value, and its legs would attach evidence that the log has never signed (AMB-01).
 * So the head is told which value the log holds. The trace shows the log's own reply.
 */
import type { EventObject } from '../machine/setup.ts';
import type { LogAccess, LogReply } from '../outputs.ts';

/** An access for which a party waits. */
export type OpenAccess = LogAccess & { readonly isLie?: true };

export const isLie = ({ type }: EventObject): boolean => type.startsWith('ROGUE.');

/** The access that a party opens in its reaction to `event`. */
export const openedOn = (event: EventObject, access: LogAccess): OpenAccess =>
  isLie(event) ? { ...access, isLie: true } : access;

/** An access whose reply nobody waits for, so that it does not matter whether it was a lie. */
export const abandoned = ({ isLie: _, ...access }: OpenAccess): LogAccess => access;

/** The event that the caller's machine gets for the log's reply. */
export const replyAsHeard = (access: OpenAccess, reply: LogReply): LogReply =>
  access.isLie === true && access.operation === 'cas' && reply === 'CAS.won' ? `CAS.refused.${access.value}` : reply;
