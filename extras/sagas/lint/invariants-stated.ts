import { pointerOf } from '../../../model/input.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { WorkflowRule } from './rule.ts';

/** Requires at least one business invariant, and that each names only existing steps. */
export const invariantsStated: WorkflowRule = {
  id: 'invariants-stated',
  level: 'MUST',
  clauses: ['SAGA-06'],
  check: ({ invariants, steps }) => {
    if (invariants.length === 0)
      return [
        {
          pointer: '/invariants',
          message: 'The workflow has no invariant, so nothing decides whether an end is acceptable.',
          remedy: 'Add one, such as: no charge stands without an order.',
        },
      ];
    const names = steps.map(({ step }) => step);
    return invariants.flatMap(({ never }, index) =>
      (['stands', 'without'] as const).flatMap((side) =>
        never[side]
          .filter((name) => !names.includes(name))
          .map((name) => ({
            pointer: pointerOf(['invariants', index, 'never', side]),
            message: `The invariant is about "${name}", which is no step of the workflow; ${nearestNameAdvice(name, names)}.`,
            remedy: `Use one of ${names.join(', ')}.`,
          })),
      ),
    );
  },
};
