/** Equal data as equal bytes: JSON has its members in the order of the schema, however they were put together. */
import * as z from 'zod';

type Members = Readonly<Record<string, unknown>>;

/**
 * The value with the members that its schema has, in that order, and no others. It is not checked again: a result that does
 * not fit is a mistake that tests must find, and no reason to lose the report of a long run.
 */
export function inOrder(schema: z.core.$ZodType, value: unknown): unknown {
  if (value === null || value === undefined) return value;
  let order = orders.get(schema);
  if (order === undefined) {
    order = orderOf(schema);
    orders.set(schema, order);
  }
  return order(value);
}

type Order = (value: unknown) => unknown;

const orders = new WeakMap<z.core.$ZodType, Order>();

function orderOf(schema: z.core.$ZodType): Order {
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodOptional) return orderOf(schema.unwrap());
  if (schema instanceof z.ZodArray)
    return (value) => (value as readonly unknown[]).map((each) => inOrder(schema.element, each));
  if (schema instanceof z.ZodObject) {
    const shape = Object.entries<z.core.$ZodType>(schema.shape);
    return (value) => {
      const ordered: Record<string, unknown> = {};
      for (const [name, member] of shape) ordered[name] = inOrder(member, (value as Members)[name]);
      return ordered;
    };
  }
  if (schema instanceof z.ZodUnion)
    return (value) => {
      const option = schema.options.find((each) => z.safeParse(each, value).success);
      return option === undefined ? value : inOrder(option, value);
    };
  /** Pairs too: `compare` prints what two drafts come to as it found it, and its output keeps its bytes. */
  return (value) => value;
}
