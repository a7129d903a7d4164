import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires each compensation to list what remains after it, since it seldom restores everything. */
export const residualNamed: WorkflowRule = {
  id: 'residual-named',
  level: 'MUST',
  clauses: ['SAGA-01', 'SAGA-36'],
  check: (workflow) =>
    perStep(workflow, ({ step, compensation }, index) =>
      compensation === undefined || compensation.residual !== undefined
        ? undefined
        : {
            pointer: stepPointer(index, 'compensation'),
            message: `It is not said what remains of "${step}" after its compensation.`,
            remedy: 'List it in "residual", or write [] if nothing remains.',
          },
    ),
};
