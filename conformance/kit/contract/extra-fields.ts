/**
 * Changes a message as a newer or more verbose peer might send it: with a field that the reader does not know, or with null for each optional field
 * that is missing. The harness uses this to test that a target ignores both.
 */
import type * as z from 'zod';

/** Which fields are added. Messages of failed checks print these strings. */
export type ExtraFields = 'an unknown member' | 'nulls';

/** `shape` has the fields that the contract defines for the message. */
export function withExtraFields(
  kind: ExtraFields,
  shape: Readonly<Record<string, z.ZodType>>,
  message: object,
): object {
  if (kind === 'an unknown member') return { ...message, 'x-further': { version: 2, list: [1, null, 'two'] } };
  const missing = Object.keys(shape).filter((name) => !Object.hasOwn(message, name));
  return { ...message, ...Object.fromEntries(missing.map((name) => [name, null])) };
}
