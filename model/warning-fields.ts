/**
 * The fields `failOnWarnings` and `acceptWarnings` of a draft file, and the check of their types. They decide whether
 * warnings fail a run, and are no part of the draft that the file describes.
 */
import type { InputProblem } from './input.ts';

export interface WarningFields {
  /** `false` lets a run pass in spite of its warnings, which otherwise give the exit code 2. In `compare`, the changed draft's field counts. */
  readonly failOnWarnings?: boolean;
  /** The ids of the warnings that you mean, such as `lost-proof:T2`. They are still shown, and do not fail the run. */
  readonly acceptWarnings?: readonly string[];
}

export const WARNING_FIELDS = ['failOnWarnings', 'acceptWarnings'] as const;

export function warningFieldProblems({
  failOnWarnings = true,
  acceptWarnings = [],
}: Readonly<Record<string, unknown>>): readonly InputProblem[] {
  const isListOfIds = Array.isArray(acceptWarnings) && acceptWarnings.every((id) => typeof id === 'string');
  return [
    ...(typeof failOnWarnings === 'boolean'
      ? []
      : [{ pointer: '/failOnWarnings', reason: 'this is neither true nor false', remedy: 'delete this field' }]),
    ...(isListOfIds
      ? []
      : [{ pointer: '/acceptWarnings', reason: 'this is no list of ids', remedy: "write it like ['lost-proof:T2']" }]),
  ];
}
