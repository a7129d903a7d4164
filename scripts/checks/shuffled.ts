import seedrandom from 'seedrandom';

/** The same rows in another order, which depends only on the seed. */
export function shuffled<T>(rows: readonly T[], seed: number): readonly T[] {
  const random = seedrandom(String(seed));
  const ranked = rows.map((row) => ({ row, rank: random() }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row);
}
