/**
 * Type checks and a clone that also work under Jest. Jest runs tests in a *realm* of its own, which is a separate set of JavaScript globals. An error, a
 * promise or a clone that Node makes belongs to the outer realm, so `instanceof Error` and its like are false for it.
 */
import { types } from 'node:util';

export const isError = (value: unknown): value is Error => value instanceof Error || Error.isError(value);

export const isPromise = (value: unknown): value is Promise<unknown> =>
  value instanceof Promise || types.isPromise(value);

const isOfOurRealm = (value: object): boolean => value instanceof Object;

/** A clone consists of built-in objects, so the name of each constructor says which of ours it stands for. */
function adopt(clone: unknown): void {
  if (typeof clone !== 'object' || clone === null || isOfOurRealm(clone)) return;
  const ours = Reflect.get(globalThis, Object.getPrototypeOf(clone).constructor.name);
  if (ours !== undefined) Object.setPrototypeOf(clone, ours.prototype);
  const members = clone instanceof Set || clone instanceof Map ? [...clone.entries()].flat() : Object.values(clone);
  for (const member of members) adopt(member);
}

/** `structuredClone`, with a result that belongs to the realm of this module and of the user's test. */
export function cloneInOurRealm<Value>(value: Value): Value {
  const clone = structuredClone(value);
  adopt(clone);
  return clone;
}
