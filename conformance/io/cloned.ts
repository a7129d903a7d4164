/**
 * A copy of what JSON can hold, several times as fast as `structuredClone`: two parties in one process must share
 * nothing.
 */
export function cloned<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(cloned) as T;
  /** All members at once, also one that is called `__proto__`; most are done with it. */
  const copy: Record<string, unknown> = { ...(value as object) };
  for (const name in copy) {
    const member = copy[name];
    if (member === undefined) delete copy[name];
    else if (typeof member === 'object') copy[name] = cloned(member);
  }
  return copy as T;
}
