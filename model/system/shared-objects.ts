/**
 * A state holds copies of its objects, so `===` is false between any two of them, and against a constant of the user's file. In
 * XState it may be true. So a result is computed again at the other extreme, where all equal objects are one.
 */
import { dataText } from './data.ts';

export const BY_IDENTITY =
  'it compares objects by identity, which a state does not keep: compare an id or their contents';

export const hasObjects = (fields: object): boolean =>
  Object.values(fields).some((value) => typeof value === 'object' && value !== null);

export class SharedObjects {
  /** By text: the first object that the user's code has made with this content. */
  private readonly firsts = new Map<string, object>();

  /** `fields`: as the user's code has made them. */
  in(fields: object): object {
    return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, this.shared(value)]));
  }

  private shared(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const text = dataText(value, true);
    const first = this.firsts.get(text) ?? this.withSharedParts(value);
    this.firsts.set(text, first);
    return first;
  }

  /** The object itself, unless one of its parts has to be exchanged. */
  private withSharedParts(value: object): object {
    const isCollection = value instanceof Set || value instanceof Map;
    const own: readonly (readonly [unknown, unknown])[] = isCollection ? [...value.entries()] : Object.entries(value);
    const entries = own.map(([key, each]) => [this.shared(key), this.shared(each)] as const);
    const isSame = entries.every(([key, each], place) => key === own[place]?.[0] && each === own[place]?.[1]);
    /** A Set may hold two equal objects. */
    const wouldShrink = new Map(entries).size < entries.length;
    if (isSame || wouldShrink) return value;
    if (value instanceof Set) return new Set(entries.map(([key]) => key));
    if (value instanceof Map) return new Map(entries);
    return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  }
}
