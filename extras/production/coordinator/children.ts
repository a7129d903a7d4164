/** What the coordinator knows of the children of a composite. */
import type { Answer, Child, Join, NamedChild, Promised } from './ports.ts';

export const preparing = ({ composite }: Join): Child[] => composite.children.filter(({ prepare }) => prepare);

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';

export function promisedIn({ registerId, key }: Answer, { childId }: Child): Promised {
  return { childId, ...(isText(registerId) && { registerId }), ...(isText(key) && { key }) };
}

export function named({ promises }: Join, children: readonly Child[]): NamedChild[] {
  return children.map(({ childId, sinkId, handle }) => {
    const key = promises?.find((each) => each.childId === childId)?.key;
    /** A child may have been accepted and stored without a handle. */
    const { handleId = '' } = Object(handle);
    return { childId, sinkId, handleId, ...(key !== undefined && { key }) };
  });
}

/** The earliest time at which a promise can be due, if no child is asked before `askedAt`. */
export const firstDueTime = (join: Join, askedAt: number): number =>
  askedAt + Math.min(...preparing(join).map(({ ttlMs }) => ttlMs));
