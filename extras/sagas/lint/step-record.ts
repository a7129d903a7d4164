import { STEP_CLASS_REQUIREMENTS } from '../../../model/saga/step-classes.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires a step's `record` to have the fields that its class demands. */
export const stepRecord: WorkflowRule = {
  id: 'step-record',
  level: 'MUST',
  clauses: ['SAGA-13', 'SAGA-14', 'SAGA-15', 'SAGA-16', 'SAGA-17', 'SAGA-18'],
  check: (workflow) =>
    perStep(workflow, ({ step, class: of, record }, index) => {
      if (of === undefined) return undefined;
      const missing = STEP_CLASS_REQUIREMENTS[of].record.filter((field) => record[field] === undefined);
      if (missing.length === 0) return undefined;
      return {
        pointer: stepPointer(index, 'record'),
        message: `The record of "${step}" (${of}) lacks ${missing.join(' and ')}.`,
        remedy: `Say in "record" where ${missing.length === 1 ? 'it comes' : 'they come'} from.`,
        clauses: [STEP_CLASS_REQUIREMENTS[of].clause],
      };
    }),
};
