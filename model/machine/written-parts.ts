/** Looks through all that an author has written in a definition or a chart. */

export const isMachine = (part: unknown): boolean =>
  Object.hasOwn(Object(part), 'config') && Object.hasOwn(Object(part), 'implementations');

/** Every value in it, once. Of a machine, these are its chart and what `setup()` was given. */
export function partsOf(written: unknown): ReadonlySet<unknown> {
  const parts = new Set([written]);
  for (const part of parts) {
    if (Object(part) !== part) continue;
    const members = Object.getOwnPropertyDescriptors(part) as PropertyDescriptorMap;
    const names = isMachine(part) ? ['config', 'implementations'] : Object.keys(Object(part));
    for (const name of names) if (!isOfXState(part, name)) parts.add(members[name]?.value);
  }
  return parts;
}

/**
 * Whether this field holds XState's own code. XState's actions and guards are functions, whose fields are the arguments
 * that the author has passed, and the four methods that are named here.
 */
export const isOfXState = (owner: unknown, member: string): boolean =>
  typeof owner === 'function' && ['resolve', 'retryResolve', 'execute', 'check'].includes(member);

/** The source of all its functions. */
const codeIn = (parts: ReadonlySet<unknown>): string =>
  [...parts].filter((part) => typeof part === 'function').join('\n');

/** The texts and numbers in it, also those in the source of its functions. */
export function literalsIn(written: unknown): readonly (string | number)[] {
  const parts = partsOf(written);
  const inCode = [...codeIn(parts).matchAll(/(["'`])(.*?)\1|\b\d+\b/g)].map(([all, , text]) => text ?? Number(all));
  return [...new Set([...parts, ...inCode])].filter((each) => typeof each === 'string' || typeof each === 'number');
}
