/** Names what a copy from a web page or a chat has added to a file, for a message about a file that cannot be used. */
import type { InputProblem } from '../input.ts';

/** Undefined unless a line is indented by no-break spaces, which neither JSON nor YAML counts as white space. */
export function noBreakSpaceProblem(text: string): InputProblem | undefined {
  const index = text.split('\n').findIndex((line) => /^[ \t]*[\u00A0\u2007\u202F]/.test(line));
  if (index === -1) return undefined;
  return {
    pointer: '',
    reason: `line ${index + 1}: the line is indented by no-break spaces, as a copy from a web page often is.`,
    remedy: 'Replace them with ordinary spaces.',
  };
}

/** Undefined unless a program begins with a code fence, which JavaScript would run as a template. */
export function fenceProblem(program: string): InputProblem | undefined {
  if (!program.trimStart().startsWith('```')) return undefined;
  return {
    pointer: '',
    reason: 'the file begins with a Markdown code fence',
    remedy: 'delete the two lines with three backticks',
  };
}
