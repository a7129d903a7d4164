/** A trace, a journal or a party's log may come from production, and have secrets in any field. */
import { InputError } from '../input-error.ts';

/** Hides them in what `read` makes of such a file, and in the error that refuses it. */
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
