import { STEP_CLASSES } from '../../../model/saga/step-classes.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires a class for each step, since the class decides how a failure is treated. */
export const stepClass: WorkflowRule = {
  id: 'step-class',
  level: 'MUST',
  clauses: ['SAGA-12', 'SAGA-19'],
  check: (workflow) =>
    perStep(workflow, ({ step, class: of, provider }, index) =>
      of === undefined
        ? {
            pointer: stepPointer(index),
            message: `"${step}" has no class, so it is open what to do if it fails.`,
            remedy: `Find out what ${provider.name} does, and write one of ${STEP_CLASSES.join(', ')}.`,
          }
        : undefined,
    ),
};
