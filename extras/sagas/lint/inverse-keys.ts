import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires a compensation to have the business key of its step, but an idempotency key of its own. */
export const inverseKeys: WorkflowRule = {
  id: 'inverse-keys',
  level: 'MUST',
  clauses: ['SAGA-33', 'SAGA-31'],
  check: (workflow) =>
    perStep(workflow, ({ step, forward, compensation }, index) => {
      if (compensation === undefined) return undefined;
      const key = compensation.idempotency_key;
      const isShared = key !== undefined && key === forward.idempotency_key;
      const isOther =
        compensation.business_key !== undefined &&
        forward.business_key !== undefined &&
        compensation.business_key !== forward.business_key;
      return [
        ...(isShared
          ? [
              {
                pointer: stepPointer(index, 'compensation', 'idempotency_key'),
                message: `"${step}" and its compensation share a key, so the provider may answer the second call with the result of the first.`,
                remedy: 'Give the compensation a key of its own.',
                clauses: ['SAGA-33'] as const,
              },
            ]
          : []),
        ...(isOther
          ? [
              {
                pointer: stepPointer(index, 'compensation', 'business_key'),
                message: `The compensation of "${step}" names another business effect than the step.`,
                remedy: 'Use the same "business_key" in both.',
                clauses: ['SAGA-31'] as const,
              },
            ]
          : []),
      ];
    }),
};
