/** The logins, settings and databases of the user's server at one moment. It sees a change whatever statement has made it. */
import type { Link } from './engine.ts';

/** By query: the rows of each thing, by its `name`. A query that the server does not allow is missing. */
export type Census = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** What the harness makes, in this search or another one. */
const OF_THE_HARNESS = /\bfinality\\?_([\da-f]{20}|setup)/;

export async function censusOf(admin: Link, queries: readonly string[]): Promise<Census> {
  const census = new Map<string, ReadonlyMap<string, string>>();
  for (const query of queries) {
    const rows = await admin.rows(query).catch(() => undefined);
    if (rows === undefined) continue;
    const things = new Map<string, string>();
    for (const row of rows.map((each) => JSON.stringify(each)).sort()) {
      const name = String(JSON.parse(row).name);
      if (!OF_THE_HARNESS.test(name)) things.set(name, (things.get(name) ?? '') + row);
    }
    census.set(query, things);
  }
  return census;
}

/** Such as `the login app was changed`. No value is told, since it may be a secret. */
export function changesBetween(before: Census, after: Census): readonly string[] {
  const changes = new Map<string, string>();
  for (const [query, earlier] of before) {
    const later = after.get(query) ?? earlier;
    for (const name of new Set([...earlier.keys(), ...later.keys()])) {
      if (earlier.get(name) === later.get(name) || changes.has(name)) continue;
      changes.set(name, earlier.has(name) ? (later.has(name) ? 'changed' : 'removed') : 'added');
    }
  }
  return [...changes].map(([name, change]) => `${name} was ${change}`);
}
