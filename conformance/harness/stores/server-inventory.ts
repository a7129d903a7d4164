/**
 * Takes an inventory of the logins, settings and databases of the user's own server. `tenancy.ts` compares the inventories before and after a run, and warns
 * of each difference. That finds a change whichever statement has made it.
 */
import type { HarnessConnection } from './engine.ts';

/** Maps each query to its rows as JSON, grouped by their column `name`. A query that the server does not allow is missing. */
export type ServerInventory = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Matches the names of what the harness itself makes, in this run or another one. */
const OF_THE_HARNESS = /\bfinality\\?_([\da-f]{20}|setup)/;

export async function readInventory(admin: HarnessConnection, queries: readonly string[]): Promise<ServerInventory> {
  const inventory = new Map<string, ReadonlyMap<string, string>>();
  for (const query of queries) {
    const rows = await admin.rows(query).catch(() => undefined);
    if (rows === undefined) continue;
    const rowsByName = new Map<string, string>();
    for (const row of rows.map((each) => JSON.stringify(each)).sort()) {
      const name = String(JSON.parse(row).name);
      if (!OF_THE_HARNESS.test(name)) rowsByName.set(name, (rowsByName.get(name) ?? '') + row);
    }
    inventory.set(query, rowsByName);
  }
  return inventory;
}

/** Returns phrases such as `the login app was changed`. They show no value, since a value may be a secret. */
export function changesBetween(before: ServerInventory, after: ServerInventory): readonly string[] {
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
