import type { WorkflowRule } from './rule.ts';

/** Requires an owner, who has the power to accept the effects that remain. */
export const sagaOwner: WorkflowRule = {
  id: 'saga-owner',
  level: 'MUST',
  clauses: ['SAGA-10', 'SAGA-23'],
  check: ({ owner }) =>
    owner === undefined
      ? [
          {
            pointer: '',
            message: 'Nobody may accept the effects that a compensation leaves behind.',
            remedy: 'Name the business owner in "owner".',
          },
        ]
      : [],
};
