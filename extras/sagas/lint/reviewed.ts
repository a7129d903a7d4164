import type { WorkflowRule } from './rule.ts';

/** Requires a named reviewer, since a workflow's definition must be reviewed like any release. */
export const reviewed: WorkflowRule = {
  id: 'reviewed',
  level: 'MUST',
  clauses: ['SAGA-77', 'SAGA-39'],
  check: ({ reviewed_by }) =>
    reviewed_by === undefined
      ? [
          {
            pointer: '',
            message: 'Nobody has reviewed this definition and what it says of its providers.',
            remedy: 'Have it reviewed, and name the reviewer in "reviewed_by".',
          },
        ]
      : [],
};
