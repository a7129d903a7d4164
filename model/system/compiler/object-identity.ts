/**
 * A state holds copies of its objects, so `===` is false between any two of them, and against a constant of the user's file. In
 * XState it may be true. So a result is computed again with the objects that the machine itself has made.
 */
import { dataText } from '../../../model/system/data.ts';
import type { PartyEvent } from '../../../model/system/model.ts';

export const IDENTITY_COMPARISON_TEXT =
  'it compares objects by identity, which a state does not keep: compare an id or their contents, such as `context.card.brand === VISA.brand` in place of `context.card === VISA`';

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

export const hasObjects = (fields: object): boolean => Object.values(fields).some(isObject);

/** A message is a copy in any case. An event that a party has given itself may hold the very objects of its context. */
export function withObjectsOf(context: object, event: PartyEvent): PartyEvent {
  if ('from' in event || !hasObjects(event)) return event;
  const own = new Map(
    Object.values(context)
      .filter(isObject)
      .map((value) => [dataText(value), value]),
  );
  const fields = Object.entries(event).map(([name, value]) => [name, own.get(dataText(value)) ?? value]);
  return Object.fromEntries(fields) as PartyEvent;
}
