/** The keys of printed JSON, which scripts may rely on. */

const unique = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();

/** `failures[].id` for `{ "failures": [{ "id": 1 }] }`. */
export function keysOfValue(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return unique(value.flatMap((each) => keysOfValue(each, `${path}[]`)));
  if (typeof value !== 'object' || value === null) return [];
  return unique(
    Object.entries(value).flatMap(([key, each]) => [`${path}.${key}`, ...keysOfValue(each, `${path}.${key}`)]),
  );
}
