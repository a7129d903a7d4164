import type { WorkflowRule } from './rule.ts';

const FIELDS = ['workflow_version', 'business_key', 'initiator', 'risk_tier', 'deadline_ms'] as const;

/** Requires the fields that the record of a saga must have before anything happens. */
export const sagaRecord: WorkflowRule = {
  id: 'saga-record',
  level: 'MUST',
  clauses: ['SAGA-23'],
  check: (workflow) =>
    FIELDS.filter((field) => workflow[field] === undefined).map((field) => ({
      pointer: '',
      message: `The workflow has no "${field}", so the record of a saga cannot have it either.`,
      remedy: `Add "${field}".`,
      clauses: field === 'workflow_version' ? ['SAGA-23', 'SAGA-79'] : ['SAGA-23'],
    })),
};
