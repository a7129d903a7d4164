/**
 * Collects all values that an author has written in a definition or a chart, at any depth. `surplus.ts` searches them
 * for attached warnings, and `redraws.ts` tells by them whether an edit has changed a chart.
 */

/** Whether this is an XState machine. */
export const isMachine = (part: unknown): boolean =>
  Object.hasOwn(Object(part), 'config') && Object.hasOwn(Object(part), 'implementations');

/**
 * Returns every value inside `written` once, without calling getters. Of a machine, only its chart and the arguments of
 * `setup()` are searched.
 */
export function nestedValuesOf(written: unknown): ReadonlySet<unknown> {
  const parts = new Set([written]);
  for (const part of parts) {
    if (Object(part) !== part) continue;
    const descriptors = Object.getOwnPropertyDescriptors(part) as PropertyDescriptorMap;
    const names = isMachine(part) ? ['config', 'implementations'] : Object.keys(Object(part));
    for (const name of names) if (!isOfXState(part, name)) parts.add(descriptors[name]?.value);
  }
  return parts;
}

/**
 * Whether this field holds XState's own code. XState's actions and guards are functions, whose fields are the arguments
 * that the author has passed, and the four methods that are named here.
 */
export const isOfXState = (owner: unknown, field: string): boolean =>
  typeof owner === 'function' && ['resolve', 'retryResolve', 'execute', 'check'].includes(field);

/** Joins the source code of all functions among the parts. */
const codeIn = (parts: ReadonlySet<unknown>): string =>
  [...parts].filter((part) => typeof part === 'function').join('\n');

/** Returns the strings and numbers inside `written`, also those in the source code of its functions. */
export function literalsIn(written: unknown): readonly (string | number)[] {
  const parts = nestedValuesOf(written);
  const inCode = [...codeIn(parts).matchAll(/(["'`])(.*?)\1|\b\d+\b/g)].map(([all, , text]) => text ?? Number(all));
  return [...new Set([...parts, ...inCode])].filter((each) => typeof each === 'string' || typeof each === 'number');
}
