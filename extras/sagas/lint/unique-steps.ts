import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires distinct names of steps, since the journal records attempts under the name of their step. */
export const uniqueSteps: WorkflowRule = {
  id: 'unique-steps',
  level: 'MUST',
  clauses: ['SAGA-54'],
  check: (workflow) =>
    perStep(workflow, ({ step }, index) => {
      const first = workflow.steps.findIndex((each) => each.step === step);
      if (first === index) return undefined;
      return {
        pointer: stepPointer(index, 'step'),
        message: `The name "${step}" is already that of the step at ${stepPointer(first)}.`,
        remedy: 'Give each step a name of its own.',
      };
    }),
};
