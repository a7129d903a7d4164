/**
 * Converts a model's data to and from the JSON that is used on the wire and in saved failures. `new Set([1])`, for example, becomes `{ "#set": [1]
 * }`. The tags for Set, Map and bigint are those of the Informal Trace Format, which Apalache and Quint use.
 */
import { isObject } from '../../../model/input.ts';
import { dataText } from '../../../model/system/data.ts';

/** `keepsUndefined` is for our own files, which must give back exactly what was written. On the wire, a field that is undefined is left out. */
export function toJsonForm(value: unknown, keepsUndefined = false): unknown {
  const convert = (each: unknown): unknown => toJsonForm(each, keepsUndefined);
  if (value === undefined) return keepsUndefined ? { '#undefined': true } : null;
  if (typeof value === 'bigint') return { '#bigint': String(value) };
  if (typeof value === 'number' && !Number.isFinite(value)) return { '#number': String(value) };
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(convert);
  if (value instanceof Set) return { '#set': [...value].map(convert) };
  if (value instanceof Map) return { '#map': [...value].map((entry) => entry.map(convert)) };
  const fields = Object.entries(value).filter(([, each]) => keepsUndefined || each !== undefined);
  return Object.fromEntries(fields.map(([name, each]) => [name, convert(each)]));
}

const isEntry = (entry: unknown): entry is readonly [unknown, unknown] => Array.isArray(entry) && entry.length === 2;

/** A tag with invalid contents stays a plain object, and so equals no Set, Map or bigint. */
export function fromJsonForm(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(fromJsonForm);
  if (!isObject(json)) return json;
  const fields = Object.entries(json);
  const [tag, content] = (fields.length === 1 ? fields[0] : undefined) ?? [];
  if (tag === '#undefined') return undefined;
  if (tag === '#bigint' && typeof content === 'string' && /^-?\d+$/.test(content)) return BigInt(content);
  if (tag === '#number' && typeof content === 'string' && /^(-?Infinity|NaN)$/.test(content)) return Number(content);
  if (tag === '#set' && Array.isArray(content)) {
    const items = new Set(content.map(fromJsonForm));
    if (items.size === content.length) return items;
  }
  if (tag === '#map' && Array.isArray(content) && content.every(isEntry)) {
    const entries = new Map(content.map(([key, each]) => [fromJsonForm(key), fromJsonForm(each)]));
    if (entries.size === content.length) return entries;
  }
  return Object.fromEntries(fields.map(([name, each]) => [name, fromJsonForm(each)]));
}

/** Treats null, undefined and an absent field alike, since most languages have only one of them. */
function normalized(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(normalized);
  if (value instanceof Set) return new Set([...value].map(normalized));
  if (value instanceof Map) return new Map([...value].map(([key, each]) => [normalized(key), normalized(each)]));
  const present = Object.entries(value).filter(([, each]) => each !== undefined && each !== null);
  return Object.fromEntries(present.map(([name, each]) => [name, normalized(each)]));
}

/** Two values count as equal if they have the same text. The order in a Set, Map or object makes no difference. */
export const comparedText = (value: unknown): string => dataText(normalized(value));
