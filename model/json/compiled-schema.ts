/**
 * Speeds up a zod schema that checks very many values, such as the lines of a trace, by compiling it once it has been
 * used often. A value that fails is still parsed by the schema itself, which gives its issues.
 */
import * as z from 'zod';

/** Compiling takes as long as some hundred validations. */
const USES_BEFORE_COMPILING = 100;

const usage = new WeakMap<z.ZodType, { uses: number; fastest: z.ZodType }>();

/** Counts one use of the schema, and returns the form of it that is fastest by now. */
export function compiledWhenOftenUsed<T>(schema: z.ZodType<T>): z.ZodType<T> {
  let used = usage.get(schema);
  if (used === undefined) {
    used = { uses: 0, fastest: schema };
    usage.set(schema, used);
  }
  if (++used.uses === USES_BEFORE_COMPILING) used.fastest = z.compile(schema);
  return used.fastest as z.ZodType<T>;
}

/** Makes a function that says whether the schema accepts a value. */
export const validatorOf =
  (schema: z.ZodType) =>
  (value: unknown): boolean =>
    z.validate(compiledWhenOftenUsed(schema), value);
