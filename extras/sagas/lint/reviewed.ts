import type { WorkflowRule } from './rule.ts';

/** SAGA-39, SAGA-77: definition, catalog and migrations are reviewed like any release. */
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
