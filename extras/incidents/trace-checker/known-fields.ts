/**
 * Traces may have fields that this version does not know. They are named and removed at every level, so that no
 * monitor reads them by accident and they need no memory.
 */
import * as z from 'zod';
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import { misspeltName } from '../../../model/nearest-name.ts';
import { JOURNAL_DETAILS } from '../../sagas/model/journal-details.ts';
import type { Note } from './unknown-names.ts';

export interface Known<T> {
  readonly value: T;
  readonly ignored: number;
}

/** What a schema names, and for each member or item what its own schema names. Null: nothing inside is removed. */
type Named = Members | readonly [items: Named] | null;

interface Members {
  readonly inner: ReadonlyMap<string, Named>;
  readonly shape: Readonly<Record<string, z.ZodType>>;
  /** For each unknown name that was seen, the members that it resembles. */
  readonly alike: Map<string, readonly string[]>;
}

/** Members that `finality saga` shows, and that no verdict depends on. */
const DETAILS: ReadonlySet<string> = new Set([...Object.keys(JOURNAL_DETAILS), 'document']);
const MOST_REMEMBERED = 1_000;

const namedBySchema = new WeakMap<object, Named>();

function namedBy(schema: unknown): Named {
  if (schema instanceof z.ZodOptional) return namedBy(schema.unwrap());
  if (schema instanceof z.ZodArray) return [namedBy(schema.element)];
  if (!(schema instanceof z.ZodObject)) return null;
  const inner = new Map(Object.entries(schema.shape).map(([name, member]) => [name, namedBy(member)]));
  return { inner, shape: schema.shape, alike: new Map() };
}

function namedOnce(schema: z.ZodType): Named {
  if (!namedBySchema.has(schema)) namedBySchema.set(schema, namedBy(schema));
  return namedBySchema.get(schema) ?? null;
}

const isList = (named: Named): named is readonly [Named] => Array.isArray(named);

function unknownIn(named: Named, value: unknown, note: Note): number {
  if (named === null || typeof value !== 'object' || value === null) return 0;
  let count = 0;
  if (isList(named)) for (const item of Array.isArray(value) ? value : []) count += unknownIn(named[0], item, note);
  else
    for (const name in value) {
      const inner = named.inner.get(name);
      if (inner === undefined) {
        count += 1;
        if (!DETAILS.has(name)) noteField(name, value as JsonObject, named, note);
      } else if (inner !== null) count += unknownIn(inner, (value as JsonObject)[name], note);
    }
  return count;
}

/**
 * A field may change the verdict if its value would fit one that the line lacks, and its name resembles that one. With
 * another name it is in doubt if the value is telling.
 */
function noteField(name: string, line: JsonObject, { shape, alike }: Members, note: Note): void {
  const known = Object.keys(shape);
  const resembled = alike.get(name) ?? known.filter((each) => resembles(name, each));
  if (alike.size < MOST_REMEMBERED) alike.set(name, resembled);
  const value = line[name];
  const fits = (member: string): boolean =>
    !Object.hasOwn(line, member) && shape[member]?.safeParse(value).success === true;
  const meant = resembled.filter(fits);
  const perhaps = meant.length > 0 ? meant : known.filter((member) => isTelling(member, value) && fits(member));
  if (perhaps.length === 0) note({ kind: 'field', name, known, mayChangeVerdict: false });
  else note({ kind: 'field', name, known: perhaps, mayChangeVerdict: true, isInDoubt: meant.length === 0 });
}

/** Whether such a value says that something is out of the ordinary. Any id or duration would fit some member. */
function isTelling(member: string, value: unknown): boolean {
  if (typeof value === 'number') return member === 'percent' || member === 'effects';
  if (member === 'code') return typeof value === 'string' && /^EF-\d+$/.test(value);
  return typeof value === 'string' ? member === 'flaw' : value === true || Array.isArray(value);
}

/** `read_only`, `isReadOnly` and `percentage` resemble `readOnly` and `percent`. */
function resembles(name: string, known: string): boolean {
  const [given, meant] = [name, known].map((each) => each.toLowerCase().replace(/[^a-z\d]/g, '')) as [string, string];
  const isExtended = meant.length >= 5 && given.includes(meant) && given.length <= meant.length + 4;
  return given === meant || isExtended || misspeltName(given, [meant]) !== undefined;
}

function onlyNamed(named: Named, value: unknown): unknown {
  if (named === null || typeof value !== 'object' || value === null) return value;
  if (isList(named)) return Array.isArray(value) ? value.map((item) => onlyNamed(named[0], item)) : value;
  const copy: Record<string, unknown> = {};
  for (const name in value) {
    const inner = named.inner.get(name);
    if (inner !== undefined) copy[name] = onlyNamed(inner, (value as JsonObject)[name]);
  }
  return copy;
}

/** Tells `note` of the members that the schema does not name, and counts them. */
export const unknownFields = (schema: z.ZodType, value: JsonObject, note: Note): number =>
  unknownIn(namedOnce(schema), value, note);

/** Removes the members that the schema does not name from a `value` that the schema has accepted as a `T`. */
export function knownFields<T>(schema: z.ZodType<T>, value: JsonObject, note: Note): Known<T> {
  const ignored = unknownFields(schema, value, note);
  return { value: (ignored === 0 ? value : onlyNamed(namedOnce(schema), value)) as T, ignored };
}
