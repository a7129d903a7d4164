/** Long work in slices. Each reports its progress; a caller that sends `true` back interrupts it and gets the result so far. */
import type { Progress } from './search/options.ts';

export type Slices<Result, Slice = Progress> = Generator<Slice, Result, boolean | undefined>;

/** Does all slices at once. */
export function finished<Result>(slices: Generator<unknown, Result, undefined>): Result {
  for (let slice = slices.next(); ; slice = slices.next()) if (slice.done === true) return slice.value;
}

/** The same work with other reports. */
export function* reporting<Result, Inner, Outer>(
  slices: Slices<Result, Inner>,
  report: (slice: Inner) => Outer,
): Slices<Result, Outer> {
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next(yield report(slice.value));
  return slice.value;
}

/** Turns the numbers that a phase yields into reports. */
export const counting = <Result>(phase: string, slices: Slices<Result, number>): Slices<Result> =>
  reporting(slices, (states) => ({ phase, states, waiting: 0, depth: 0, bytes: 0 }));
