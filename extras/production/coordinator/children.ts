/** Helps the coordinator to read the children of a `Join`, which is its stored record of one composite. */
import type { Answer, Child, Join, NamedChild, Promised } from './ports.ts';

export const preparingChildren = ({ composite }: Join): Child[] => composite.children.filter(({ prepare }) => prepare);

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';

/** Picks from a sink's PREPARED what the coordinator stores: the identity of the sink's log, and the provider's key for the reservation. */
export function promisedIn({ registerId, key }: Answer, { childId }: Child): Promised {
  return { childId, ...(isText(registerId) && { registerId }), ...(isText(key) && { key }) };
}

/** Describes children for an alert or a list, with the ids by which an operator can find them. */
export function childrenForOperator({ promises }: Join, children: readonly Child[]): NamedChild[] {
  return children.map(({ childId, sinkId, handle }) => {
    const key = promises?.find((each) => each.childId === childId)?.key;
    /** A child may have been accepted and stored without a handle. */
    const { handleId = '' } = Object(handle);
    return { childId, sinkId, handleId, ...(key !== undefined && { key }) };
  });
}

/** Returns the earliest time at which the TTL of a promise can run out, if no child is asked before `askedAt`. */
export const earliestTtlExpiry = (join: Join, askedAt: number): number =>
  askedAt + Math.min(...preparingChildren(join).map(({ ttlMs }) => ttlMs));
