import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires the end `partially_resolved` if a step is irreversible, or its compensation leaves something behind. */
export const residualEnd: WorkflowRule = {
  id: 'residual-end',
  level: 'MUST',
  clauses: ['SAGA-05', 'SAGA-68'],
  check: (workflow) =>
    workflow.ends.partially_resolved === undefined
      ? perStep(workflow, ({ step, class: of, compensation }, index) => {
          const remains = compensation?.residual ?? [];
          if (of !== 'irreversible' && remains.length === 0) return undefined;
          const what = of === 'irreversible' ? 'has an effect that nothing reverses' : `leaves "${remains[0]}" behind`;
          return {
            pointer: of === 'irreversible' ? stepPointer(index) : stepPointer(index, 'compensation', 'residual'),
            message: `"${step}" ${what}, and no end of the workflow admits that.`,
            remedy: 'Describe in "ends.partially_resolved" what the owner may accept.',
          };
        })
      : [],
};
