import type { WorkflowRule } from './rule.ts';

/** Requires that some affected party is told if the saga does not succeed. */
export const partiesTold: WorkflowRule = {
  id: 'parties-told',
  level: 'MUST',
  clauses: ['SAGA-07'],
  check: ({ parties }) =>
    parties.some(({ told_of }) => told_of.some((end) => end !== 'success'))
      ? []
      : [
          {
            pointer: '/parties',
            message: 'No party is told of a saga that did not succeed.',
            remedy: 'List the affected parties, each with the ends that it is told of.',
          },
        ],
};
