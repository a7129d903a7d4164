import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires a limit of attempts for each step, so that no language model decides how often a call is repeated. */
export const retryBudget: WorkflowRule = {
  id: 'retry-budget',
  level: 'MUST',
  clauses: ['SAGA-53'],
  check: (workflow) =>
    perStep(workflow, ({ step, retries }, index) =>
      retries === undefined
        ? {
            pointer: stepPointer(index),
            message: `"${step}" has no limit of attempts.`,
            remedy: 'Add "retries" with "attempts" and "backoff_ms".',
          }
        : undefined,
    ),
};
