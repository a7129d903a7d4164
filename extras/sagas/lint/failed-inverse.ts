import type { WorkflowRule } from './rule.ts';

/** Requires the workflow to say whether the other compensations go on after one has failed. */
export const failedInverse: WorkflowRule = {
  id: 'failed-inverse',
  level: 'MUST',
  clauses: ['SAGA-43', 'AMB-S05'],
  check: ({ after_failed_inverse, steps }) =>
    after_failed_inverse === undefined && steps.some(({ compensation }) => compensation !== undefined)
      ? [
          {
            pointer: '',
            message: 'It is open what happens to the other compensations if one fails.',
            remedy: 'Write "after_failed_inverse": "stop", or "go on" if that is safe for all of them.',
          },
        ]
      : [],
};
