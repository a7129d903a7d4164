/** Solves difference constraints: the earliest times for a sequence of steps, of which the first is at 0. */

/** The step `later` comes at least `gap` after the step `earlier`. A negative gap is an upper bound the other way. */
export interface MinimumGap {
  readonly later: number;
  readonly earlier: number;
  readonly gap: number;
}

/** The method is Bellman and Ford's: without a contradiction, the times settle within one round for each step. */
export function earliestTimes(steps: number, gaps: readonly MinimumGap[]): Float64Array {
  const times = new Float64Array(steps);
  for (let round = 0; round <= steps && times[0] === 0; round++) {
    let isSettled = true;
    for (const { later, earlier, gap } of gaps) {
      const earliest = (times[earlier] as number) + gap;
      if ((times[later] as number) >= earliest) continue;
      times[later] = earliest;
      isSettled = false;
    }
    if (isSettled) return times;
  }
  throw new RangeError('no times fit the schedule that was found');
}
