import seedrandom from 'seedrandom';

/**
 * Returns the same rows in an order that depends only on the seed. A saved failure of `.ci/search` has only its seed, so a change of this order may keep
 * it from coming again.
 */
export function shuffled<T>(rows: readonly T[], seed: number): readonly T[] {
  const random = seedrandom(String(seed));
  const ranked = rows.map((row) => ({ row, rank: random() }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row);
}
