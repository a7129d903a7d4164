/** Each `COMMIT/surface.json` lists only the names that no earlier release had. Together they list all that was ever offered. */
import { readFileSync } from 'node:fs';
import type { Release } from './stored.ts';
import type { Surface } from './surface.ts';

type Lists = Readonly<Record<string, readonly string[]>>;

export const addedBy = (release: Release): Surface =>
  JSON.parse(readFileSync(new URL(`${release}/surface.json`, import.meta.url), 'utf8'));

/** The names that are not among the others. */
export function without(names: readonly string[], others: readonly string[] = []): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}

/** What `surface` adds to the earlier ones. A new list stays even if it is empty, such as that of a command without flags. */
export function additions(surface: Surface, earlier: readonly Surface[]): Surface {
  function added(part: Exclude<keyof Surface, 'action'>): Lists {
    const lists = Object.entries(surface[part]).flatMap(([key, names]) => {
      const before = earlier.filter((each) => key in each[part]).map((each) => each[part][key] ?? []);
      const fresh = without(names, before.flat());
      return fresh.length > 0 || before.length === 0 ? [[key, fresh]] : [];
    });
    return Object.fromEntries(lists);
  }
  const earlierAction = earlier.flatMap(({ action }) => action);
  return {
    exports: added('exports'),
    flags: added('flags'),
    cases: added('cases'),
    builtins: added('builtins'),
    action: without(surface.action, earlierAction),
    results: added('results'),
    printed: added('printed'),
  };
}
