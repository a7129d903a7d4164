/**
 * Draws random variations of values that some run has reached: a number becomes a neighbour, and a list loses or gains items. The check for vacuous
 * properties uses them to see whether a property can be false at all.
 */

export class MadeUp {
  /** Draws a whole number from 0 to `count - 1`. */
  readonly pick: (count: number) => number;
  private readonly texts: readonly unknown[];
  private readonly numbers: readonly number[];

  /** `literals` are values from the model's source that a field might hold. `hasHugeNumbers` adds numbers beyond any limit that a property may name. */
  constructor(pick: MadeUp['pick'], literals: readonly unknown[], hasHugeNumbers: boolean) {
    this.pick = pick;
    this.texts = ['', ...literals.filter((each) => typeof each === 'string')];
    this.numbers = [
      0,
      ...(hasHugeNumbers ? [1e15, -1e15] : []),
      ...literals.filter((each) => typeof each === 'number'),
    ];
  }

  oneOf<Item>(items: readonly Item[]): Item {
    return items[this.pick(items.length)] as Item;
  }

  /** Returns the value itself, or another one of its shape. */
  variationOf(value: unknown): unknown {
    if (this.pick(3) === 0) return value;
    if (value === null || value === undefined) return this.anything();
    if (typeof value === 'boolean') return !value;
    if (typeof value === 'bigint') return BigInt(Math.trunc(this.variationOf(Number(value)) as number));
    if (typeof value === 'number') return this.oneOf([value - 1, value + 1, 2 * value + 2, this.oneOf(this.numbers)]);
    if (typeof value === 'string') return this.oneOf(this.texts);
    if (Array.isArray(value)) return this.listLike(value);
    if (value instanceof Set) return new Set(this.listLike([...value]));
    return value instanceof Map
      ? new Map(this.entriesLike([...value]))
      : Object.fromEntries(this.entriesLike(Object.entries(value)));
  }

  private anything(): unknown {
    return this.oneOf([true, this.oneOf(this.texts), this.oneOf(this.numbers)]);
  }

  private listLike(items: readonly unknown[]): readonly unknown[] {
    const kept = items.filter(() => this.pick(4) > 0).map((item) => this.variationOf(item));
    const added = (): unknown => (items.length === 0 ? this.anything() : this.variationOf(this.oneOf(items)));
    return [...kept, ...Array.from({ length: this.oneOf([0, 0, 1, 2, 12]) }, added)];
  }

  private entriesLike(entries: readonly (readonly [unknown, unknown])[]): readonly (readonly [unknown, unknown])[] {
    const added = Array.from({ length: this.oneOf([0, 0, 1, 4]) }, () => [this.anything(), entries[0]?.[1]] as const);
    return [...added, ...entries].map(([key, each]) => [key, this.variationOf(each)]);
  }
}
