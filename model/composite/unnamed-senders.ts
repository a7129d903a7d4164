/**
 * A proof covers any number of children, so its parties have no names. A message of `sendTo` or `reply` therefore has a placeholder in
 * its field `from`. That is sound only for a receiver which never looks at the field: a register that counts distinct voters would
 * see one voter, however many have voted.
 */
import { type AnyMachineSnapshot, type EventObject, transition } from 'xstate';
import { SENDER_KEY_FOR_REPLY } from '../system/messages.ts';

export const PLACEHOLDER_SENDERS = { child: 'any child', head: 'any head' } as const;

export const hasPlaceholderSender = (event: EventObject): boolean =>
  'from' in event && (event.from === PLACEHOLDER_SENDERS.child || event.from === PLACEHOLDER_SENDERS.head);

/** Whether the object `wanted` occurs anywhere inside `data`. */
function contains(data: unknown, wanted: object, seen = new Set<unknown>()): boolean {
  if (data === wanted) return true;
  if (typeof data !== 'object' || data === null || seen.has(data)) return false;
  seen.add(data);
  const parts = data instanceof Map || data instanceof Set ? [...data] : Object.values(data);
  return parts.some((part) => contains(part, wanted, seen));
}

/**
 * Whether a machine's reaction to this event uses the sender other than by `reply`. To copy the event is to read all its fields. A
 * machine that stores the event itself, or passes it on, could read the sender later, so that counts too.
 */
export function readsSender(snapshot: AnyMachineSnapshot, event: EventObject & { readonly from?: unknown }): boolean {
  let isRead = false;
  const watched = {
    ...event,
    get from(): unknown {
      isRead = true;
      return event.from;
    },
  };
  // `reply` finds the sender under this key, so a reply does not count as a read of `from`.
  Object.defineProperty(watched, SENDER_KEY_FOR_REPLY, { value: event.from });
  const [next, actions] = transition(snapshot.machine, snapshot, watched);
  const results = [next.context, next.output, ...actions.map(({ params }: { readonly params?: unknown }) => params)];
  return isRead || contains(results, watched);
}
