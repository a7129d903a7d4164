/**
 * Long work is written as a generator, so that the command can show progress and react to Ctrl-C. The generator yields a
 * report after each slice of its work. If the caller sends `true` back, the generator stops and returns what it has so far.
 */

export interface Progress {
  /** The name of the current work, unless it is the main search. */
  readonly phase?: string;
  readonly states: number;
  /** The number of states that are found, but not expanded yet. */
  readonly waiting: number;
  readonly depth: number;
  readonly bytes: number;
}

export type InterruptibleWork<Result, Report = Progress> = Generator<Report, Result, boolean | undefined>;

/** Runs the work to its end, and ignores its reports. */
export function runToCompletion<Result>(slices: Generator<unknown, Result, undefined>): Result {
  for (let slice = slices.next(); ; slice = slices.next()) if (slice.done === true) return slice.value;
}

/** Does the same work, and converts each of its reports. */
export function* withReportsConverted<Result, Inner, Outer>(
  slices: InterruptibleWork<Result, Inner>,
  convert: (report: Inner) => Outer,
): InterruptibleWork<Result, Outer> {
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next(yield convert(slice.value));
  return slice.value;
}

/** Wraps work that reports only a count, so that it reports `Progress` under the name of a phase. */
export const withCountAsProgress = <Result>(
  phase: string,
  slices: InterruptibleWork<Result, number>,
): InterruptibleWork<Result> =>
  withReportsConverted(slices, (states) => ({ phase, states, waiting: 0, depth: 0, bytes: 0 }));
