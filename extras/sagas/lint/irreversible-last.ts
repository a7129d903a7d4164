import { ancestorsOf, perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Warns of an irreversible step that does not wait for every reversible step with an effect, which may still fail. */
export const irreversibleLast: WorkflowRule = {
  id: 'irreversible-last',
  level: 'SHOULD',
  clauses: ['SAGA-21', 'SAGA-17'],
  check: (workflow) =>
    perStep(workflow, ({ step, class: of }, index) => {
      if (of !== 'irreversible') return undefined;
      const before = ancestorsOf(workflow, step);
      const open = workflow.steps.find(
        (each) =>
          each.step !== step && each.class !== 'read-only' && each.class !== 'irreversible' && !before.has(each.step),
      );
      if (open === undefined) return undefined;
      return {
        pointer: stepPointer(index, 'after'),
        message: `"${step}" cannot be undone, and it does not wait for "${open.step}", which may still fail.`,
        remedy: `Add "${open.step}" to "after", or turn the step into a draft that becomes final at the end.`,
      };
    }),
};
