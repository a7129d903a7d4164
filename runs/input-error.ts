/**
 * Defines the one error by which the library refuses its input. A command prints the message and exits with the error's code. Each problem has a `pointer` to
 * the place, a `reason` and a `remedy`.
 */
import type { InputProblem, Parsed } from '../model/input.ts';
import { sanitizedLine } from '../reports/characters.ts';
import { EXIT, type ExitCode } from './exit.ts';

const MAX_SHOWN = 20;

export class InputError extends Error {
  override readonly name: string = 'InputError';
  /** The file or option that the problems are in; empty if their reasons name it. */
  readonly source: string;
  readonly problems: readonly InputProblem[];
  readonly exitCode: ExitCode;

  constructor(source: string, problems: readonly InputProblem[], exitCode: ExitCode = EXIT.badInput) {
    super(problemsText(source, problems));
    this.source = source;
    this.problems = problems;
    this.exitCode = exitCode;
  }
}

/** Makes the error for options that cannot be used as they were given. */
export const usageError = (reason: string, remedy = ''): InputError =>
  new InputError('', [{ pointer: '', reason, remedy }], EXIT.usage);

/** Makes the error for a file that cannot be read or written. */
export const badInput = (reason: string, remedy = ''): InputError =>
  new InputError('', [{ pointer: '', reason, remedy }]);

export function orThrow<Value>(source: string, read: Parsed<Value>, exitCode: ExitCode = EXIT.badInput): Value {
  if (read.ok) return read.value;
  throw new InputError(source, read.problems, exitCode);
}

/** Names and ids of a hostile file end up in these lines, so they are escaped like every other untrusted text. */
export function problemsText(source: string, problems: readonly InputProblem[]): string {
  const lines = problems.slice(0, MAX_SHOWN).flatMap(({ pointer, reason, remedy }) => {
    const place = [source, pointer].filter((part) => part !== '').join(' at ');
    return [place === '' ? reason : `${place}: ${reason}`, ...(remedy === '' ? [] : [`  ${remedy}`])];
  });
  if (problems.length > MAX_SHOWN) lines.push(`${source}: ${problems.length - MAX_SHOWN} more problems`);
  return lines.map(sanitizedLine).join('\n');
}
