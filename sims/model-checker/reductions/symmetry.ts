/** States under symmetry: the tuples of the children (fields 1 and on) are in ascending order. */

/** Insertion sort of the fields after the first, because they are few and nearly sorted. */
export function sortTuples(state: Int32Array): void {
  for (let from = 2; from < state.length; from++) {
    const tuple = state[from] as number;
    let to = from - 1;
    while (to > 0 && (state[to] as number) > tuple) {
      state[to + 1] = state[to] as number;
      to--;
    }
    state[to + 1] = tuple;
  }
}

/** For a few numbers a loop is faster than `set`. */
export function copy(from: Int32Array, to: Int32Array): void {
  for (let field = 0; field < from.length; field++) to[field] = from[field] as number;
}

export function isSame(a: Int32Array, b: Int32Array): boolean {
  for (let field = 0; field < a.length; field++) if (a[field] !== b[field]) return false;
  return true;
}
