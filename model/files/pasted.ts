/**
 * Recognizes two leftovers of a copy from a web page or a chat, no-break spaces and a code fence, so that the error for
 * such a file can name the real cause.
 */
import type { InputProblem } from '../input.ts';

/** Reports the first line that is indented by no-break spaces, which neither JSON nor YAML counts as white space. */
export function noBreakSpaceProblem(text: string): InputProblem | undefined {
  const index = text.split('\n').findIndex((line) => /^[ \t]*[\u00A0\u2007\u202F]/.test(line));
  if (index === -1) return undefined;
  return {
    pointer: '',
    reason: `line ${index + 1}: the line is indented by no-break spaces, as a copy from a web page often is.`,
    remedy: 'Replace them with ordinary spaces.',
  };
}

/** Reports a program that begins with a code fence, which JavaScript would read as template strings. */
export function fenceProblem(program: string): InputProblem | undefined {
  if (!program.trimStart().startsWith('```')) return undefined;
  return {
    pointer: '',
    reason: 'the file begins with a Markdown code fence',
    remedy: 'delete the two lines with three backticks',
  };
}
