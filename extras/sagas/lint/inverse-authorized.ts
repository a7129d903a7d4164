import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires each compensation to say who permits it, since a refund needs permission as much as a charge does. */
export const inverseAuthorized: WorkflowRule = {
  id: 'inverse-authorized',
  level: 'MUST',
  clauses: ['SAGA-63', 'SAGA-40', 'SAGA-02'],
  check: (workflow) =>
    perStep(workflow, ({ step, compensation }, index) =>
      compensation === undefined || compensation.authorized_by !== undefined
        ? undefined
        : {
            pointer: stepPointer(index, 'compensation'),
            message: `Nothing says who permits the compensation of "${step}".`,
            remedy: 'Name the person or the rule in "authorized_by".',
          },
    ),
};
