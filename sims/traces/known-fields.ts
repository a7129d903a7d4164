/**
 * Traces may have fields that this version does not know. They are counted and removed at every level, so that no
 * monitor reads them by accident and they need no memory.
 */
import * as z from 'zod';
import type { JsonObject } from '../../model/json/canonical-json.ts';

export interface Known<T> {
  readonly value: T;
  readonly ignored: number;
}

/** Removes the members that the schema does not name from a `value` that the schema has accepted as a `T`. */
export function knownFields<T>(schema: z.ZodType<T>, value: JsonObject): Known<T> {
  let ignored = 0;
  const copy = (shape: unknown, from: unknown): unknown => {
    if (typeof from !== 'object' || from === null) return from;
    if (shape instanceof z.ZodOptional) return copy(shape.unwrap(), from);
    if (shape instanceof z.ZodArray && Array.isArray(from)) return from.map((item) => copy(shape.element, item));
    if (!(shape instanceof z.ZodObject)) return from;
    const fields: Readonly<Record<string, unknown>> = shape.shape;
    const named: Record<string, unknown> = {};
    for (const name of Object.keys(from)) {
      if (Object.hasOwn(fields, name)) named[name] = copy(fields[name], (from as JsonObject)[name]);
      else ignored++;
    }
    return named;
  };
  return { value: copy(schema, value) as T, ignored };
}
