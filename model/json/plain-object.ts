/**
 * Whether this is `Object.prototype`, and so the prototype of a plain object. That of another realm counts too, because
 * in Jest's sandbox `structuredClone` and `fetch` return objects of another realm.
 */
export function isObjectPrototype(prototype: unknown): boolean {
  if (prototype === Object.prototype) return true;
  if (typeof prototype !== 'object' || prototype === null) return false;
  return Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf');
}
