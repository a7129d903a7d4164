/**
 * Lists the keys that a zod schema knows in the object at `path`, so that the error for an unknown field can suggest
 * the nearest one. For a union, the keys of all options are listed.
 */
import * as z from 'zod';

export function schemaKeysAt(schema: unknown, path: readonly PropertyKey[]): readonly string[] {
  const [first, ...rest] = path;
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((option) => schemaKeysAt(option, path));
  if (schema instanceof z.ZodPipe) return [...schemaKeysAt(schema.in, path), ...schemaKeysAt(schema.out, path)];
  if (schema instanceof z.ZodArray) return schemaKeysAt(schema.element, rest);
  if (schema instanceof z.ZodObject)
    return first === undefined ? Object.keys(schema.shape) : schemaKeysAt(schema.shape[String(first)], rest);
  if (schema instanceof z.ZodRecord) {
    if (first !== undefined) return schemaKeysAt(schema.valueType, rest);
    return schema.keyType instanceof z.ZodEnum ? schema.keyType.options.map(String) : [];
  }
  /** A wrapper, such as optional, read-only or a default, has the keys of its inner schema. */
  return schema instanceof z.ZodType && 'innerType' in schema.def ? schemaKeysAt(schema.def.innerType, path) : [];
}
