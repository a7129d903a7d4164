import type { WorkflowRule } from './rule.ts';

/** Requires an orchestrator for a consequential workflow (SAGA-44). Any other workflow that only events drive needs a view of each saga (SAGA-45). */
export const coordination: WorkflowRule = {
  id: 'coordination',
  level: 'MUST',
  clauses: ['SAGA-44', 'SAGA-45'],
  check: ({ coordination: by, projection, risk_tier }) => {
    if (by === 'orchestrated') return [];
    if (risk_tier === 'consequential')
      return [
        {
          pointer: '/coordination',
          message: 'A consequential workflow is left to events, so no component decides order, deadlines and end.',
          remedy: 'Let an orchestrator run it.',
          clauses: ['SAGA-44'],
        },
      ];
    if (projection !== undefined) return [];
    return [
      {
        pointer: '/coordination',
        message: 'The workflow is left to events, and nowhere can the state of one whole saga be read.',
        remedy: 'Name the view of it in "projection".',
        clauses: ['SAGA-45'],
      },
    ];
  },
};
