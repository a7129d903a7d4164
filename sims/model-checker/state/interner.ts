/** Interning gives equal values the same small integer, so that they can be stored and compared as integers. */
import { IntLists } from '../../../properties/int-tables.ts';

/**
 * Says when two values are equal. It returns either a string, or `ints` after adding the value's integers to it, which is faster. One interner
 * must always get the same kind of key. `ints.number()` then gives equal lists of integers the same number, counting from 0, and begins a new
 * list.
 */
export type KeyOf<Value> = (value: Value, ints: IntLists) => string | IntLists;

/** The ids count from 0, in the order in which the values are first seen. */
export class Interner<Value> {
  /** The values, by id. */
  readonly values: Value[] = [];
  private readonly idsOfStrings = new Map<string, number>();
  private readonly ints = new IntLists();
  private readonly keyOf: KeyOf<Value>;
  private readonly onNew: ((value: Value, id: number) => void) | undefined;

  constructor(keyOf: KeyOf<Value>, onNew?: (value: Value, id: number) => void) {
    this.keyOf = keyOf;
    this.onNew = onNew;
  }

  get size(): number {
    return this.values.length;
  }

  idOf(value: Value): number {
    const nextId = this.values.length;
    const key = this.keyOf(value, this.ints);
    const id = typeof key === 'string' ? (this.idsOfStrings.get(key) ?? nextId) : key.number();
    if (id < nextId) return id;
    this.values.push(value);
    if (typeof key === 'string') this.idsOfStrings.set(key, id);
    this.onNew?.(value, id);
    return id;
  }

  get(id: number): Value {
    const value = this.values[id];
    if (value === undefined) throw new RangeError(`nothing has the number ${id}`);
    return value;
  }
}
