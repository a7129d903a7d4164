import type { WorkflowRule } from './rule.ts';

/** Requires that an authority for emergencies expires, and that somebody reviews its use afterwards. */
export const emergencyAuthority: WorkflowRule = {
  id: 'emergency-authority',
  level: 'MUST',
  clauses: ['SAGA-65'],
  check: ({ emergency }) => {
    if (emergency === undefined) return [];
    const missing = (['valid_ms', 'reviewed_by'] as const).filter((field) => emergency[field] === undefined);
    if (missing.length === 0) return [];
    return [
      {
        pointer: '/emergency',
        message: `The emergency authority of ${emergency.authority} ${missing[0] === 'valid_ms' ? 'never expires' : 'is reviewed by nobody'}.`,
        remedy: `Add ${missing.map((field) => `"${field}"`).join(' and ')}.`,
      },
    ];
  },
};
