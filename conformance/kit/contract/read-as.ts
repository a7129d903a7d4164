/** Validates messages against the schemas of the contract. `compiledWhenOftenUsed` only makes a schema faster once it is used often. */
import type * as z from 'zod';
import { compiledWhenOftenUsed } from '../../../model/json/compiled-schema.ts';

export const parseWithSchema = <T>(schema: z.ZodType<T>, value: unknown): z.ZodSafeParseResult<T> =>
  compiledWhenOftenUsed(schema).safeParse(value);

/** Like `parseWithSchema`, but a field that is `null` may count as missing. Inside an act, `null` is a value like any other. */
export function parseMessageIgnoringNulls<T>(schema: z.ZodType<T>, value: unknown): z.ZodSafeParseResult<T> {
  const read = parseWithSchema(schema, value);
  if (read.success) return read;
  const again = schema.safeParse(withoutNulls(value));
  return again.success ? again : read;
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== null)
      .map(([name, field]) => [name, name === 'act' ? field : withoutNulls(field)]),
  );
}
