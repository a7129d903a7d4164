/** What the world may make of an event at the organization: calls that come to nothing, effects that resist, answers that get lost. */
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';

/** Whatever happens in the world happens whether the organization is up or not. */
export const isOfTheWorld = (type: string): boolean => /^(CALL|DELEGATES)\./.test(type);

/** Between the organization and its own delegates. */
export const canGetLost = (type: string): boolean => type === 'DELEGATES.reverse' || type === 'DELEGATES.report';

/** The same call without an effect; undefined for what is no call. */
export function withoutEffect({ type }: OrganizationEvent): OrganizationEvent | undefined {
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

/** What cannot be undone, or stopped, wholly or in part, the mildest first; empty for what nothing resists. */
export function resisted(asked: OrganizationEvent): readonly OrganizationEvent[] {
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
