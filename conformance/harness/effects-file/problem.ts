import { type InputProblem, pointerOf } from '../../../model/input.ts';

/** Reports a problem at a path of the effects file if `isWrong` is true, and otherwise does nothing. */
export type ReportProblemIf = (isWrong: boolean, path: readonly PropertyKey[], reason: string, remedy: string) => void;

export function problemsFoundBy(check: (problem: ReportProblemIf) => void): readonly InputProblem[] {
  const problems: InputProblem[] = [];
  check((isWrong, path, reason, remedy) => {
    if (isWrong) problems.push({ pointer: pointerOf(path), reason, remedy });
  });
  return problems;
}
