/** Shorter schedules that still fail. */

/** Leaves out single steps and runs of them until nothing more can be left out. */
export async function shrunk<Step>(
  steps: readonly Step[],
  fails: (steps: readonly Step[]) => Promise<boolean>,
): Promise<readonly Step[]> {
  let best = steps;
  for (let size = Math.max(1, best.length >> 1); size >= 1; ) {
    const before = best.length;
    for (let from = 0; from + size <= best.length; ) {
      const without = best.toSpliced(from, size);
      if (await fails(without)) best = without;
      else from++;
    }
    if (best.length === before || size > best.length) size = Math.min(size - 1, best.length);
  }
  return best;
}
