import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires a compensation for each compensatable step, and forbids one for an irreversible step. */
export const inverseDefined: WorkflowRule = {
  id: 'inverse-defined',
  level: 'MUST',
  clauses: ['SAGA-30', 'SAGA-02', 'SAGA-16'],
  check: (workflow) =>
    perStep(workflow, ({ step, class: of, compensation }, index) => {
      if (of === 'compensatable write' && compensation === undefined)
        return {
          pointer: stepPointer(index),
          message: `"${step}" is called compensatable, and no compensation is defined.`,
          remedy: 'Add "compensation", or give the step another class.',
        };
      if (of === 'irreversible' && compensation !== undefined)
        return {
          pointer: stepPointer(index, 'compensation'),
          message: `"${step}" is irreversible, so no compensation may claim to reverse it.`,
          remedy: 'Remove "compensation"; a person mitigates the harm. Or give the step another class.',
          clauses: ['SAGA-17'],
        };
      return undefined;
    }),
};
