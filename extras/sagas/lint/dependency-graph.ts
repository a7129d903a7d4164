import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { ancestorsOf, perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires `after` to name existing steps, and to have no cycle, since compensations are ordered by what builds on what. */
export const dependencyGraph: WorkflowRule = {
  id: 'dependency-graph',
  level: 'MUST',
  clauses: ['SAGA-41', 'SAGA-80', 'SAGA-42'],
  check: (workflow) =>
    perStep(workflow, ({ step, after }, index) => {
      const names = workflow.steps.map((each) => each.step);
      const unknown = after.find((name) => !names.includes(name));
      if (unknown !== undefined)
        return {
          pointer: stepPointer(index, 'after'),
          message: `"${step}" builds on "${unknown}", which is no step of the workflow; ${nearestNameAdvice(unknown, names)}.`,
          remedy: `Use one of ${names.filter((name) => name !== step).join(', ')}.`,
        };
      if (!ancestorsOf(workflow, step).has(step)) return undefined;
      return {
        pointer: stepPointer(index, 'after'),
        message: `"${step}" builds on itself, through ${after.join(', ')}, so it can neither begin nor be undone.`,
        remedy: 'Remove one of the dependencies of this cycle.',
      };
    }),
};
