/** Right hooks share the cases among them in `.ci/full`. */
import { HOOKS_CASES } from '../../../conformance/hooks/cases/cases.ts';
import { sampleOf } from '../../search.ts';

export const CASE_IDS: readonly string[] = HOOKS_CASES.map(({ id }) => id);

/** The cases for the program at `index`, if `programs` of them share all cases. `.ci/search` gives every case to each. */
export const shareOf = (index: number, programs: number, also: readonly string[] = []): readonly string[] => [
  ...new Set(['hooks-plain', ...sampleOf(CASE_IDS, programs, index % programs), ...also]),
];
