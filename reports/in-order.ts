/**
 * Sorts the fields of a value into the order of its zod schema, at every depth. `JSON.stringify` then gives equal bytes for equal data,
 * however the objects were built. Records and `--json` rely on that, since digests cover their bytes.
 */
import * as z from 'zod';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns the value with only the fields of its schema, in their order. The value is not validated: a result that does not fit is a mistake
 * that tests must find, and no reason to lose the report of a long run.
 */
export function inSchemaOrder(schema: z.core.$ZodType, value: unknown): unknown {
  if (value === null || value === undefined) return value;
  let order = orders.get(schema);
  if (order === undefined) {
    order = orderOf(schema);
    orders.set(schema, order);
  }
  return order(value);
}

type Order = (value: unknown) => unknown;

/** Caches the sorting function of each schema. */
const orders = new WeakMap<z.core.$ZodType, Order>();

function orderOf(schema: z.core.$ZodType): Order {
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodOptional) return orderOf(schema.unwrap());
  if (schema instanceof z.ZodArray)
    return (value) => (value as readonly unknown[]).map((each) => inSchemaOrder(schema.element, each));
  if (schema instanceof z.ZodObject) {
    const shape = Object.entries<z.core.$ZodType>(schema.shape);
    return (value) => {
      const ordered: Record<string, unknown> = {};
      for (const [name, member] of shape) ordered[name] = inSchemaOrder(member, (value as Fields)[name]);
      return ordered;
    };
  }
  if (schema instanceof z.ZodUnion)
    return (value) => {
      const option = schema.options.find((each) => z.safeParse(each, value).success);
      return option === undefined ? value : inSchemaOrder(option, value);
    };
  /** Any other value stays as it is. That includes tuples, whose contents `compare` has always printed in the order in which it built them. */
  return (value) => value;
}
