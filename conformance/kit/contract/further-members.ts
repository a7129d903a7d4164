/** A message as another writer might send it: with a member that the reader does not know, or null for each missing one. */
import type * as z from 'zod';

export type Further = 'an unknown member' | 'nulls';

/** `shape`: the members of the message in the contract. */
export function withFurtherMembers(
  further: Further,
  shape: Readonly<Record<string, z.ZodType>>,
  message: object,
): object {
  if (further === 'an unknown member') return { ...message, 'x-further': { version: 2, list: [1, null, 'two'] } };
  const missing = Object.keys(shape).filter((name) => !Object.hasOwn(message, name));
  return { ...message, ...Object.fromEntries(missing.map((name) => [name, null])) };
}
