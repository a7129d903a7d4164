/**
 * A fault can turn an event at the organization into another one: a call ends without its effect, or an effect cannot be undone. This file
 * says which events can be changed or lost in that way, and what they become.
 */
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';

/** A call ends, and a delegate acts, even while the organization is down. */
export const happensOutsideParty = (type: string): boolean => /^(CALL|DELEGATES)\./.test(type);

/** These two events are messages between the organization and its own delegates. */
export const canGetLost = (type: string): boolean => type === 'DELEGATES.reverse' || type === 'DELEGATES.report';

/**
 * For an event in which a call takes effect (`lands`), this returns the event in which the call ends without one. A call is `unseen` if the
 * organization has no record of it.
 */
export function callEndingWithoutEffect({ type }: OrganizationEvent): OrganizationEvent | undefined {
  switch (type) {
    case 'CALL.lands':
      return { type: 'CALL.ends' };
    case 'CALL.lands.unseen':
      return { type: 'CALL.ends.unseen' };
    case 'DELEGATES.land':
      return { type: 'DELEGATES.end' };
    default:
      return undefined;
  }
}

/** For a request to undo or to cancel, this returns the events in which that fails, with a partial failure first. Other events have none. */
export function refusalsOf(asked: OrganizationEvent): readonly OrganizationEvent[] {
  switch (asked.type) {
    case 'COMPENSATE':
      return [
        { ...asked, act: 'in part' },
        { ...asked, act: 'impossible' },
      ];
    case 'CANCEL':
      return [{ type: 'CANCEL.impossible' }];
    case 'CANCEL_AND_COMPENSATE':
    case 'DELEGATES.reverse':
      return [{ ...asked, act: 'impossible' }];
    default:
      return [];
  }
}
