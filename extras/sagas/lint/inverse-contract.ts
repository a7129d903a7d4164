import { CONTRACT_FIELDS } from './contract-fields.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires all seven `CONTRACT_FIELDS` in each compensation. */
export const inverseContract: WorkflowRule = {
  id: 'inverse-contract',
  level: 'MUST',
  clauses: ['SAGA-31', 'SAGA-32', 'SAGA-33', 'SAGA-34', 'SAGA-35', 'SAGA-36', 'SAGA-37'],
  check: (workflow) =>
    perStep(workflow, ({ step, compensation }, index) =>
      compensation === undefined
        ? undefined
        : CONTRACT_FIELDS.filter(({ field }) => compensation[field] === undefined).map(
            ({ field, clauses, inverse }) => ({
              pointer: stepPointer(index, 'compensation'),
              message: `The compensation of "${step}" has no "${field}": ${inverse}.`,
              remedy: `Add "${field}".`,
              clauses,
            }),
          ),
    ),
};
