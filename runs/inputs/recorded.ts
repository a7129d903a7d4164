/** Hides secrets in what is read from a trace, a journal or a party's log. Such a file may come from production, and have secrets in any field. */
import { InputError } from '../input-error.ts';

/** Applies `conceal` to the result of `read`, and to the `InputError` that it may throw. */
export async function withoutSecrets<Result>(
  conceal: <Value>(value: Value) => Value,
  read: () => Promise<Result>,
): Promise<Result> {
  try {
    return conceal(await read());
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(conceal(error.source), conceal(error.problems), error.exitCode);
  }
}
