import type { WorkflowRule } from './rule.ts';

const ALWAYS = ['success', 'compensated', 'escalated'] as const;

/** Requires the workflow to say what each of the three usual ends means to the business. */
export const endsNamed: WorkflowRule = {
  id: 'ends-named',
  level: 'MUST',
  clauses: ['SAGA-05', 'SAGA-08'],
  check: ({ ends }) =>
    ALWAYS.filter((end) => ends[end] === undefined).map((end) => ({
      pointer: '/ends',
      message: `The workflow does not say what "${end}" means to the business.`,
      remedy: `Describe the state in which such a saga leaves the business, in "ends.${end}".`,
    })),
};
