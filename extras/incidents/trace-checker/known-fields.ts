/**
 * A trace may have fields that this version does not know. This file finds and removes them at every level, so that no monitor reads them
 * by accident and they take no memory. It also reports each such field to `note`, because a misspelt field may change a verdict:
 * `read_only` in the place of `readOnly` would make a read-only vote look like a promise.
 */
import * as z from 'zod';
import type { JsonObject } from '../../../model/json/canonical-json.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { JOURNAL_DETAILS } from '../../sagas/model/journal-details.ts';
import type { NoteUnknownName } from './unknown-names.ts';

export interface Known<T> {
  readonly value: T;
  readonly ignored: number;
}

/** This tree has the fields that a schema names, for an object or for the items of an array. Null means that nothing inside is removed. */
type FieldTree = ObjectFields | readonly [items: FieldTree] | null;

interface ObjectFields {
  readonly inner: ReadonlyMap<string, FieldTree>;
  readonly shape: Readonly<Record<string, z.ZodType>>;
  /** For each unknown name that was seen, this caches the known fields that the name resembles. */
  readonly alike: Map<string, readonly string[]>;
}

/** `finality saga` shows these fields. No verdict depends on them, so they are not reported. */
const DETAILS: ReadonlySet<string> = new Set([...Object.keys(JOURNAL_DETAILS), 'document']);
const MOST_REMEMBERED = 1_000;

const treesBySchema = new WeakMap<object, FieldTree>();

function fieldTreeOf(schema: unknown): FieldTree {
  if (schema instanceof z.ZodOptional) return fieldTreeOf(schema.unwrap());
  if (schema instanceof z.ZodArray) return [fieldTreeOf(schema.element)];
  if (!(schema instanceof z.ZodObject)) return null;
  const inner = new Map(Object.entries(schema.shape).map(([name, field]) => [name, fieldTreeOf(field)]));
  return { inner, shape: schema.shape, alike: new Map() };
}

function cachedFieldTreeOf(schema: z.ZodType): FieldTree {
  if (!treesBySchema.has(schema)) treesBySchema.set(schema, fieldTreeOf(schema));
  return treesBySchema.get(schema) ?? null;
}

const isList = (tree: FieldTree): tree is readonly [FieldTree] => Array.isArray(tree);

function reportUnknownIn(tree: FieldTree, value: unknown, note: NoteUnknownName): number {
  if (tree === null || typeof value !== 'object' || value === null) return 0;
  let count = 0;
  if (isList(tree)) for (const item of Array.isArray(value) ? value : []) count += reportUnknownIn(tree[0], item, note);
  else
    for (const name in value) {
      const inner = tree.inner.get(name);
      if (inner === undefined) {
        count += 1;
        if (!DETAILS.has(name)) noteField(name, value as JsonObject, tree, note);
      } else if (inner !== null) count += reportUnknownIn(inner, (value as JsonObject)[name], note);
    }
  return count;
}

/**
 * Reports an unknown field. It may change the verdict if its name resembles a field that the line lacks, and its value would fit there. If only the
 * value fits, and that value is unusual, the report is provisional (`isProvisional`).
 */
function noteField(name: string, line: JsonObject, { shape, alike }: ObjectFields, note: NoteUnknownName): void {
  const known = Object.keys(shape);
  const resembled = alike.get(name) ?? known.filter((each) => resembles(name, each));
  if (alike.size < MOST_REMEMBERED) alike.set(name, resembled);
  const value = line[name];
  const fits = (field: string): boolean =>
    !Object.hasOwn(line, field) && shape[field]?.safeParse(value).success === true;
  const meant = resembled.filter(fits);
  const perhaps = meant.length > 0 ? meant : known.filter((field) => isUnusualValue(field, value) && fits(field));
  if (perhaps.length === 0) note({ kind: 'field', name, known, mayChangeVerdict: false });
  else note({ kind: 'field', name, known: perhaps, mayChangeVerdict: true, isProvisional: meant.length === 0 });
}

/** Returns whether this value of the field would say something unusual. An id or a duration does not count, since it would always fit some field. */
function isUnusualValue(field: string, value: unknown): boolean {
  if (typeof value === 'number') return field === 'percent' || field === 'effects';
  if (field === 'code') return typeof value === 'string' && /^EF-\d+$/.test(value);
  return typeof value === 'string' ? field === 'flaw' : value === true || Array.isArray(value);
}

/** `read_only`, `isReadOnly` and `percentage` resemble `readOnly` and `percent`. */
function resembles(name: string, known: string): boolean {
  const [given, meant] = [name, known].map((each) => each.toLowerCase().replace(/[^a-z\d]/g, '')) as [string, string];
  const isExtended = meant.length >= 5 && given.includes(meant) && given.length <= meant.length + 4;
  return given === meant || isExtended || intendedNameIfTypo(given, [meant]) !== undefined;
}

function withKnownFieldsOnly(tree: FieldTree, value: unknown): unknown {
  if (tree === null || typeof value !== 'object' || value === null) return value;
  if (isList(tree)) return Array.isArray(value) ? value.map((item) => withKnownFieldsOnly(tree[0], item)) : value;
  const copy: Record<string, unknown> = {};
  for (const name in value) {
    const inner = tree.inner.get(name);
    if (inner !== undefined) copy[name] = withKnownFieldsOnly(inner, (value as JsonObject)[name]);
  }
  return copy;
}

/** Reports the fields that the schema does not name to `note`, and returns their number. */
export const reportUnknownFields = (schema: z.ZodType, value: JsonObject, note: NoteUnknownName): number =>
  reportUnknownIn(cachedFieldTreeOf(schema), value, note);

/** Removes the fields that the schema does not name from a `value` that the schema has accepted as a `T`. */
export function knownFields<T>(schema: z.ZodType<T>, value: JsonObject, note: NoteUnknownName): Known<T> {
  const ignored = reportUnknownFields(schema, value, note);
  return { value: (ignored === 0 ? value : withKnownFieldsOnly(cachedFieldTreeOf(schema), value)) as T, ignored };
}
