/**
 * Holds the *parts*: the records by which the extras add themselves to the core. `bin/part.ts` says what a part can have. An entry in `package/` adds the
 * parts before it does anything else, and the core's own entries add none.
 */

export type PartField =
  | 'roles'
  | 'rules'
  | 'testers'
  | 'kinds'
  | 'engines'
  | 'families'
  | 'definitions'
  | 'commands'
  | 'adapters'
  | 'schemas';

/** Each field is a function, so that the built package loads an extra's code only when that field is read. */
type StoredPart = { readonly name: string } & { readonly [Field in PartField]?: () => readonly unknown[] };

const partsByName = new Map<string, StoredPart>();
const fieldsRead = new Set<PartField>();

/** One process may load several entries, such as the command and the library. A part then keeps the fields that it has, and gains the others. */
export function addParts(parts: readonly StoredPart[]): void {
  for (const part of parts) {
    const known = partsByName.get(part.name);
    const missed = [...fieldsRead].find((field) => field in part && known?.[field] === undefined);
    if (missed !== undefined) throw new Error(`the list of ${missed} was read before the part ${part.name} was added`);
    partsByName.set(part.name, { ...part, ...known });
  }
}

export const hasParts = (): boolean => partsByName.size > 0;

/** Returns what all parts add to one list, in the order of the parts. Call it inside a function, since modules load before the parts are added. */
export function addedByParts<Item>(field: PartField): readonly Item[] {
  fieldsRead.add(field);
  return [...partsByName.values()].flatMap((part) => (part[field]?.() ?? []) as readonly Item[]);
}
