/**
 * Turns the mutation matrix of `finality mutate` into checks. Some property must catch each mutation, and no property
 * may flag a control. In a row, `falls` lists the properties that the mutation violates, and `bounded` is set if its
 * search did not finish.
 *
 * A *control* is a correct but unusual schedule. A mutation is `killed` if a property catches it, and `equivalent` if it changes no behaviour.
 */

import type { ControlResult, MatrixRow, MutationMatrixResult } from '../properties/results/matrix-result.ts';
import type { Check } from './check.ts';

export function matrixChecks({ draft, rows, controls }: MutationMatrixResult): readonly Check[] {
  const common = { suite: 'mutations', subject: draft, shows: [] } as const;
  return [
    ...rows.map((row): Check => ({ ...common, name: `${row.mutation} is noticed`, ...rowVerdict(row) })),
    ...controls.map(
      ({ control, schedule, verdict, flagged }: ControlResult): Check => ({
        ...common,
        name: `${control} is not flagged`,
        required: true,
        verdict,
        why: flagged.length === 0 ? schedule : `${flagged.join(', ')}: ${schedule}`,
      }),
    ),
  ];
}

function rowVerdict({ outcome, title, why, bounded, falls }: MatrixRow): Pick<Check, 'required' | 'verdict' | 'why'> {
  switch (outcome) {
    case 'killed': {
      const by = falls.length === 0 && why !== null ? why : `by ${falls.map((fall) => fall.by).join(', ')}`;
      if (bounded === null) return { required: true, verdict: 'held', why: by };
      return { required: true, verdict: 'not judged', why: `${by}, and ${bounded}` };
    }
    case 'survived':
      return { required: true, verdict: 'violated', why: `nothing falls because of it: ${title}` };
    case 'not judged':
      return { required: true, verdict: 'not judged', why: bounded ?? 'the rule was never put to use' };
    case 'did nothing':
      return { required: false, verdict: 'not exercised', why: why ?? 'nothing that it changes ever happens' };
    case 'equivalent':
      return { required: false, verdict: 'held', why: why ?? 'it changes nothing' };
  }
}
