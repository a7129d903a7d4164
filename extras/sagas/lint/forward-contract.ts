import { CONTRACT_FIELDS } from './contract-fields.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires all seven `CONTRACT_FIELDS` in the forward action of each step that has an effect. */
export const forwardContract: WorkflowRule = {
  id: 'forward-contract',
  level: 'MUST',
  clauses: ['SAGA-24', 'SAGA-31', 'SAGA-32', 'SAGA-33', 'SAGA-34', 'SAGA-35', 'SAGA-36', 'SAGA-37', 'SAGA-20'],
  check: (workflow) =>
    perStep(workflow, ({ step, class: of, forward }, index) =>
      of === 'read-only'
        ? undefined
        : CONTRACT_FIELDS.filter(({ field }) => forward[field] === undefined).map(
            ({ field, clauses, forward: why }) => ({
              pointer: stepPointer(index, 'forward'),
              message: `The forward action of "${step}" has no "${field}": ${why}.`,
              remedy: `Add "${field}".`,
              clauses,
            }),
          ),
    ),
};
