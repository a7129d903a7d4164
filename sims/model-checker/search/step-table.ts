/**
 * The rows of one search, one after the other in a single array, because a search spends its time waiting for memory. More than a
 * third of all steps change nothing. Once the observer has heard such a step, it is taken out of its row and only counted.
 * So is a step that leads where an earlier one of its row does, unless the search goes by the lengths of steps.
 */
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { grown } from '../state/state-store.ts';
import { EFFECT, ORDERS, STRIDE, type StateSpace, TUPLE, WHEN, WHOLE } from '../successors/state-space.ts';

/** In place of a tuple: the steps that are not about a child. */
export const NO_TUPLE = -1;
/** Fields before the entries of a row: where they end, how many steps were taken out, and how many of those change something. */
export const END = 0;
export const IDLE = 1;
export const REPEATED = 2;
export const ENTRIES = 3;
/** As `ORDERS` of an entry: no leg gets an order and no head reacts, so the entry is the whole step. */
export const COMPLETE = -1;

export class SearchRows {
  data = new Int32Array(1024);
  /** Whether the row that `find` has returned last is new. */
  isNew = false;
  private used = 0;
  private readonly starts = new IntMap();
  private readonly rows: StateSpace;

  constructor(rows: StateSpace) {
    this.rows = rows;
  }

  /** Where the row begins in `data`. */
  find(whole: number, tuple: number): number {
    const start = this.starts.get(whole, tuple, 0);
    this.isNew = start === ABSENT;
    return start === ABSENT ? this.starts.set(whole, tuple, 0, this.append(whole, tuple)) : start;
  }

  /** For the new row, after its steps were taken once. `known`: per effect, 1 if it cannot add anything new. */
  dropIdle(start: number, whole: number, tuple: number, known: Uint8Array, byLength: boolean): void {
    const { data } = this;
    let end = start + ENTRIES;
    for (let entry = end; entry < this.used; entry += STRIDE) {
      const isPlain =
        data[entry + WHEN] === 0 && data[entry + ORDERS] === COMPLETE && known[data[entry + EFFECT] as number] === 1;
      const isIdle = isPlain && data[entry + WHOLE] === whole && data[entry + TUPLE] === tuple;
      const isRepeated = isPlain && !isIdle && !byLength && this.hasTwin(start + ENTRIES, end, entry);
      if (isRepeated) (data[start + REPEATED] as number)++;
      if (isIdle || isRepeated) (data[start + IDLE] as number)++;
      else {
        if (end < entry) data.copyWithin(end, entry, entry + STRIDE);
        end += STRIDE;
      }
    }
    data[start + END] = end;
    this.used = end;
  }

  /** Whether one of the entries from `from` to `to` leads where `entry` does. */
  private hasTwin(from: number, to: number, entry: number): boolean {
    const { data } = this;
    for (let other = from; other < to; other += STRIDE) {
      let field = 0;
      while (field < EFFECT && data[other + field] === data[entry + field]) field++;
      if (field === EFFECT) return true;
    }
    return false;
  }

  private append(whole: number, tuple: number): number {
    const { rows, used: start } = this;
    const { heads, carries, listens } = rows;
    const row = tuple === NO_TUPLE ? rows.wholeRow(whole) : rows.childRow(whole, tuple);
    this.used += ENTRIES + row.length;
    if (this.used > this.data.length) this.data = grown(this.data, this.used);
    const { data } = this;
    data[start + END] = this.used;
    data[start + IDLE] = 0;
    data[start + REPEATED] = 0;
    data.set(row, start + ENTRIES);
    for (let entry = start + ENTRIES; entry < this.used; entry += STRIDE) {
      if (tuple === NO_TUPLE) data[entry + TUPLE] = NO_TUPLE;
      const next = data[entry + WHOLE] as number;
      /** Every stored state is at rest. If heads and facts are unchanged, no head reacts. */
      const rests =
        heads[next] === heads[whole] &&
        (tuple === NO_TUPLE || carries[data[entry + TUPLE] as number] === carries[tuple]);
      if (data[entry + ORDERS] === 0 && (rests || listens[next] === 0)) data[entry + ORDERS] = COMPLETE;
    }
    return start;
  }
}
