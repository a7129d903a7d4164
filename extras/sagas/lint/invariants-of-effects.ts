import { pointerOf } from '../../../model/input.ts';
import type { WorkflowRule } from './rule.ts';

/** SAGA-06: an invariant speaks of effects. A read has none, so no run can check an invariant that names a read. */
export const invariantsOfEffects: WorkflowRule = {
  id: 'invariants-of-effects',
  level: 'SHOULD',
  clauses: ['SAGA-06'],
  check: ({ invariants, steps }) => {
    const withEffect = steps.filter((each) => each.class !== 'read-only').map(({ step }) => step);
    const reads = steps.map(({ step }) => step).filter((name) => !withEffect.includes(name));
    return invariants.flatMap(({ rule, never }, index) =>
      (['stands', 'without'] as const).flatMap((side) =>
        never[side]
          .filter((name) => reads.includes(name))
          .map((name) => ({
            pointer: pointerOf(['invariants', index, 'never', side]),
            message: `The invariant "${rule}" is not checked, because it names the read-only step "${name}", which has no effect.`,
            remedy: `Remove "${name}" from the invariant, or give that step the class of its effect.`,
          })),
      ),
    );
  },
};
