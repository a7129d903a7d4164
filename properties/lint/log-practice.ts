import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import type { ClauseOrAmbiguityId, LintRule } from './finding.ts';

type Log = NonNullable<CompositeDocument['log']>;
type Practice = keyof Log & ('replicated_by_consensus' | 'writers_authenticated' | 'writers_recorded');

const PRACTICES: readonly (readonly [
  practice: Practice,
  clause: ClauseOrAmbiguityId,
  defect: string,
  remedy: string,
])[] = [
  [
    'replicated_by_consensus',
    'CEF-LOG-12',
    'is not replicated by a consensus protocol',
    'Replicate it, Raft or alike.',
  ],
  ['writers_authenticated', 'CEF-LOG-13', 'accepts writes from any party', 'Authenticate readers and writers.'],
  ['writers_recorded', 'CEF-LOG-15', 'does not record the writer', 'Record the writer of each CAS, refused ones too.'],
];

/** The Internet-Draft recommends these practices for a log, in every profile. */
export const logPractice: LintRule = {
  id: 'log-practice',
  level: 'SHOULD',
  clauses: ['CEF-LOG-12', 'CEF-LOG-13', 'CEF-LOG-15'],
  check: ({ log }) =>
    log === undefined
      ? []
      : PRACTICES.filter(([practice]) => !log[practice]).map(([practice, clause, what, remedy]) => ({
          pointer: `/log/${practice}`,
          clauses: [clause],
          message: `The log "${log.log_id}" ${what}.`,
          remedy,
        })),
};
