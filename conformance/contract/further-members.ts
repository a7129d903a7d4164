/**
 * A message as a later version of the contract would send it: with members that a reader does not know, and null for
 * those that are missing.
 */
import type * as z from 'zod';

/** `shape`: the members of the message in this version of the contract. */
export function withFurtherMembers(shape: Readonly<Record<string, z.ZodType>>, message: object): object {
  const missing = Object.keys(shape).filter((name) => !Object.hasOwn(message, name));
  return {
    ...message,
    ...Object.fromEntries(missing.map((name) => [name, null])),
    'x-further': { version: 2, list: [1, null, 'two'] },
  };
}
