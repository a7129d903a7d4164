/**
 * Makes a zod refinement that refuses a list in which two items have the same key. The policy and the baseline use it, because only the first
 * of two such entries would count, and the other would be ignored silently.
 */
import type * as z from 'zod';

/** `keyOf` returns the parts of an item's key, in which 1 and "1" are equal. `remedy` is shown with the error. */
export const refuseDuplicateKeys =
  <Item>(keyOf: (item: Item) => readonly (string | number)[], remedy: string) =>
  (items: readonly Item[], context: z.core.$RefinementCtx): void => {
    const first = new Map<string, number>();
    for (const [index, item] of items.entries()) {
      const key = JSON.stringify(keyOf(item).map(String));
      const before = first.get(key);
      if (before === undefined) first.set(key, index);
      else {
        const message = `this is about the same as entry ${before}`;
        context.addIssue({ code: 'custom', path: [index], message, params: { remedy } });
      }
    }
  };
